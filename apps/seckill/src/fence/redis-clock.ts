import { Injectable } from '@nestjs/common';

/** Estimates the time of Redis's clock, which decides when a sale opens. Between two reads, the local monotonic clock measures the time. */
@Injectable()
export class RedisClock {
  private redisMs = 0;
  private monotonicMs = 0;

  set(redisMs: number): void {
    this.redisMs = redisMs;
    this.monotonicMs = performance.now();
  }

  /** The time in epoch milliseconds. 0 if Redis was never reached. */
  now(): number {
    return this.redisMs === 0 ? 0 : Math.round(this.redisMs + performance.now() - this.monotonicMs);
  }

  /** The age of the oldest of these times, in seconds. 0 if all are null. */
  oldestSeconds(timesMs: readonly (number | null)[]): number {
    return Math.max(0, ...timesMs.map((atMs) => (atMs === null ? 0 : (this.now() - atMs) / 1_000)));
  }
}
