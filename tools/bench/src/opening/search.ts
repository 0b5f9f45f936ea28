/** What the search needs to know about a measured opening. */
export interface Step {
  readonly visitors: number;
  readonly isHeld: boolean;
  readonly load: { readonly arrival: number };
}

/** The next crowd would keep the platform's core this busy while it arrives. */
const aimedLoad = 0.9;
/** The least is high, because a platform under more load works in larger batches, and needs hardly more of its core. */
const growth = { least: 1.5, most: 3 };
/** The search ends when a crowd that failed is at most this much larger than one that was held. */
const precision = 1.1;

/** The largest crowd that was held, and the smallest that was not. */
export function boundsOf<T extends Step>(steps: readonly T[]): { held: T | undefined; failed: T | undefined } {
  const sorted = steps.toSorted((a, b) => a.visitors - b.visitors);
  return { held: sorted.findLast(({ isHeld }) => isHeld), failed: sorted.find(({ isHeld }) => !isHeld) };
}

/**
 * The crowd to try next. It grows by the CPU time that was left, and after a failure the search halves the range.
 * @param steps at least one
 * @returns null if another step would add nothing
 */
export function nextCrowd(steps: readonly Step[], limits: { least: number; most: number }): number | null {
  const { held, failed } = boundsOf(steps);
  if (held && failed && failed.visitors <= held.visitors * precision) return null;
  let wanted: number;
  if (!held) wanted = failed!.visitors / 2;
  else if (failed) wanted = Math.sqrt(held.visitors * failed.visitors);
  else wanted = held.visitors * Math.min(growth.most, Math.max(growth.least, aimedLoad / held.load.arrival));
  const next = Math.min(limits.most, Math.max(limits.least, Math.round(wanted / 100) * 100));
  return steps.some(({ visitors }) => visitors === next) ? null : next;
}
