import type { Arena, Comparison } from './comparison.js';

/** The name of the other checkout's platform, in the arena and in the report. */
export const otherFloodgate = otherNameOf('floodgate');

/** The subjects that are the same programs for both versions. */
const designs = ['tutorial', 'tuned', 'floor'];

/**
 * Converts a comparison of designs into a comparison of this version with the other one. It omits the other designs.
 * @returns null if the comparison measures no platform, but only programs of this checkout
 */
export function betweenVersions(comparison: Comparison): Comparison | null {
  if (comparison.programs) return null;
  if (comparison.ownVersion) return comparison;
  const { subjects } = comparison;
  const own = subjects.includes('floodgate') ? ['floodgate'] : subjects.filter((name) => !designs.includes(name));
  if (own.length === 0) return null;
  const versions = own.map((subject) => ({ subject, other: otherNameOf(subject) }));
  return {
    ...comparison,
    subjects: versions.flatMap(({ subject, other }) => [subject, other]),
    versions,
    keyFigures: versions.flatMap(({ subject, other }) => comparison.versionKeyFigures?.(subject, other) ?? []),
    measure(arena, name, options) {
      const found = versions.find(({ other }) => other === name);
      return found
        ? comparison.measure(otherArena(arena), found.subject, options)
        : comparison.measure(arena, name, options);
    },
  };
}

/** Whether both versions are measured at the same time, and not in turn. */
export const isDuet = ({ duet, versions }: Comparison): boolean => duet === true && versions !== undefined;

function otherNameOf(subject: string): string {
  return `${subject}, other version`;
}

function otherArena({ other }: Arena): Arena {
  if (!other) throw new Error('there is no other version to measure');
  return other;
}
