// Jest's sequencer loads this file without a build, so it imports only Node's modules.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** A drill, as the docblock at the top of its file describes it. */
export interface Drill {
  /** The file's name without `.drill-spec.ts`. */
  readonly name: string;
  /** From the top folder. */
  readonly file: string;
  /** `@seconds`: about how long it takes on two slow cores, beside another drill. */
  readonly seconds: number;
  /** `@alone`: it cannot share the machine with another drill. */
  readonly isAlone: boolean;
  /** `@main`: it tests the main promise, that no unit is sold twice and no order is lost. */
  readonly isMain: boolean;
}

export const drillSuffix = '.drill-spec.ts';

/** A drill starts many processes, and needs both cores now and then. With three at a time, drills time out. */
export const drillsAtOnce = 2;

/** All drills of a clone, sorted by path. */
export function readDrills(root: string): Drill[] {
  return globSync(`{apps,libs,tools,test}/**/*${drillSuffix}`, { cwd: root, exclude: ['**/node_modules', '**/dist'] })
    .sort()
    .map((file) => drillOf(file, readFileSync(path.join(root, file), 'utf8')));
}

/** @throws if the docblock lacks `@seconds` */
export function drillOf(file: string, source: string): Drill {
  const [docblock = ''] = /^\/\*\*[^]*?\*\//.exec(source) ?? [];
  const tag = (name: string): string | undefined => new RegExp(String.raw`@${name}\b(.*)`).exec(docblock)?.[1]?.trim();
  const seconds = Number(tag('seconds'));
  if (!(seconds > 0)) throw new Error(`${file} must begin with a docblock that has @seconds`);
  return {
    name: path.basename(file, drillSuffix),
    file,
    seconds,
    isAlone: tag('alone') !== undefined,
    isMain: tag('main') !== undefined,
  };
}

/** How long these take together: those that run alone one after the other, and the others side by side, the longest first. */
export function secondsOf(all: readonly Pick<Drill, 'seconds' | 'isAlone'>[]): number {
  const lanes = Array.from({ length: drillsAtOnce }, () => 0);
  let alone = 0;
  for (const { seconds, isAlone } of all.toSorted((a, b) => b.seconds - a.seconds)) {
    if (isAlone) alone += seconds;
    else lanes[lanes.indexOf(Math.min(...lanes))]! += seconds;
  }
  return alone + Math.max(...lanes);
}
