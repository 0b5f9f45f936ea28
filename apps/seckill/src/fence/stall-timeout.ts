/**
 * A time-out for work whose remaining amount is reported. It restarts whenever the amount is smaller than ever before, up to a total limit.
 */
export class StallTimeout {
  private least = Number.POSITIVE_INFINITY;
  private endsAtMs: number;
  private readonly lastAtMs: number;

  /**
   * @param stalledMs the longest time without progress
   * @param mostMs the longest time in total
   * @param nowMs monotonic, here and in all methods
   */
  constructor(
    private readonly stalledMs: number,
    mostMs: number,
    nowMs: number,
  ) {
    this.endsAtMs = nowMs + stalledMs;
    this.lastAtMs = nowMs + mostMs;
  }

  /** Reports the remaining amount of work. */
  progress(left: number, nowMs: number): void {
    if (left >= this.least) return;
    this.least = left;
    this.endsAtMs = nowMs + this.stalledMs;
  }

  isOver(nowMs: number): boolean {
    return nowMs > Math.min(this.endsAtMs, this.lastAtMs);
  }
}
