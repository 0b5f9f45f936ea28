import type { Drill } from './drill-list.js';

/** A drill starts many processes, and needs both cores now and then. With three at a time, drills time out. */
export const drillsAtOnce = 2;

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
