const windowMs = 1_000;
/** Below this rate, waiting saves too little to be worth the delay. */
const perSecondMin = 12;
/** Larger batches are hardly cheaper per request, so heavier traffic waits less. */
const batchSizeEnough = 20;

/**
 * Detects a steady stream of independent callers. At 25 requests per second, most arrive too far apart to share a
 * batch unless they wait for each other. A single burst doesn't count, and neither does one caller in a loop.
 */
export class SteadyTraffic {
  private windowStartMs = performance.now();
  private requests = 0;
  private hasOverlap = false;
  /** Requests per second in the last two windows; 0 for one in which no two overlapped. */
  private rates: readonly [number, number] = [0, 0];

  /** @param overlaps whether another request is still waiting or running */
  note(overlaps: boolean): void {
    const elapsedMs = performance.now() - this.windowStartMs;
    if (elapsedMs >= windowMs) {
      const counts = this.hasOverlap && elapsedMs < 2 * windowMs;
      this.rates = [this.rates[1], counts ? (this.requests * 1_000) / elapsedMs : 0];
      this.windowStartMs += elapsedMs;
      this.requests = 0;
      this.hasOverlap = false;
    }
    this.requests++;
    this.hasOverlap ||= overlaps;
  }

  /** How long the next batch should collect requests; 0 unless traffic is steady. */
  paceMs(maxMs: number): number {
    if (Math.min(...this.rates) < perSecondMin) return 0;
    return Math.min(maxMs, (batchSizeEnough * 1_000) / this.rates[1]);
  }
}
