import { Injectable } from '@nestjs/common';

/** Only readings of the current and the previous window count, so that a drift of 50 ppm adds at most 3 ms. */
const windowMs = 30_000;

/**
 * Estimates Redis's clock, which decides when a sale opens. Each reading is late by its time on the network, so the
 * largest difference to the local clock is the most accurate. The estimate never runs ahead of Redis: a sale that is
 * open by this clock is also open in Redis.
 */
@Injectable()
export class PlatformClock {
  private current = { startedMs: 0, offsetMs: -Infinity };
  private previousOffsetMs = -Infinity;
  private shownMs = 0;

  /**
   * Adds a reading of Redis's clock, in epoch milliseconds.
   * @param receivedMs time of arrival by {@link PlatformClock.localMs}
   */
  see(atMs: number, receivedMs = this.localMs()): void {
    if (receivedMs - this.current.startedMs > windowMs) {
      this.previousOffsetMs = this.current.offsetMs;
      this.current = { startedMs: receivedMs, offsetMs: -Infinity };
    }
    this.current.offsetMs = Math.max(this.current.offsetMs, atMs - receivedMs);
    this.shownMs = Math.max(this.shownMs, atMs);
  }

  /** Epoch milliseconds, never decreasing. Null before the first reading. */
  nowMs(): number | null {
    const offsetMs = Math.max(this.current.offsetMs, this.previousOffsetMs);
    if (offsetMs === -Infinity) return null;
    this.shownMs = Math.max(this.shownMs, Math.floor(this.localMs() + offsetMs));
    return this.shownMs;
  }

  /** Like {@link nowMs}, but uses this machine's clock before the first reading, so that staff can always work. */
  nowOrLocalMs(): number {
    return this.nowMs() ?? Date.now();
  }

  /** Monotonic milliseconds. */
  localMs(): number {
    return performance.now();
  }
}
