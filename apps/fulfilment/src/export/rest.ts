/** For each such step of the order service's load, an export rests once more as long as it has worked. Below it, it doesn't rest. */
const stepPerSecond = 100;
const stepsMax = 30;
/** Shorter than an export belongs to one instance. */
const restMaxMs = 10_000;

/** How long an export leaves the order service to its buyers after a page. */
export const restMs = (workedMs: number, loadPerSecond: number): number =>
  Math.min(restMaxMs, workedMs * Math.min(stepsMax, Math.floor(loadPerSecond / stepPerSecond)));
