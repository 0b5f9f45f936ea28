import type { Drill } from './drill-list.js';

/** A drill starts many processes, and needs both cores now and then. With three at a time, drills time out. */
export const drillsAtOnce = 2;

export interface DrillChoice {
  readonly chosen: readonly Drill[];
  /** The changes concern these too, but they do not fit into the time. */
  readonly leftOut: readonly Drill[];
}

/**
 * Chooses the drills that the changes concern, as many as fit into the time. Those of newer changes come first, then
 * those of the main promise, then the shorter ones.
 * @param changes the files of each change, the newest change first
 */
export function chooseDrills(
  drills: readonly Drill[],
  changes: readonly (readonly string[])[],
  secondsMax: number,
): DrillChoice {
  const concerned = drills
    .map((drill) => ({ drill, age: changes.findIndex((files) => files.some((file) => concerns(drill, file))) }))
    .filter(({ age }) => age >= 0)
    .sort((a, b) => a.age - b.age || +b.drill.isMain - +a.drill.isMain || a.drill.seconds - b.drill.seconds);
  const chosen: Drill[] = [];
  const leftOut: Drill[] = [];
  for (const { drill } of concerned) (secondsOf([...chosen, drill]) <= secondsMax ? chosen : leftOut).push(drill);
  return { chosen, leftOut };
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

const concerns = (drill: Drill, file: string): boolean =>
  [drill.file, ...drill.concerns].some((place) => file === place || file.startsWith(`${place}/`));
