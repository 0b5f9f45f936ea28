import type { Observation } from './fault.js';

/** Three readings in a row, so that neither a restart nor a busy moment raises an alarm. */
const confirmMs = 6_000;
/** One good reading doesn't end an alarm. One that has come back within a minute needs half a minute of them. */
const clearMs = { first: 4_000, relapse: 30_000 };
const relapseWithinMs = 60_000;

export interface Watched<T> {
  seen: T;
  sinceMs: number;
  isConfirmed: boolean;
  isRelapse: boolean;
  /** Set while the readings no longer show it. */
  missingSinceMs?: number | undefined;
}

/** Follows observations from one reading to the next, and keeps them from flapping. An entry is the same object for as long as it lasts. */
export class Watch<T extends Observation> {
  private readonly current = new Map<string, Watched<T>>();
  private readonly endedAtMs = new Map<string, number>();

  constructor(private readonly keyOf: (seen: T) => string) {}

  /** @returns everything that is suspected or confirmed now */
  update(observations: readonly T[], atMs: number): Watched<T>[] {
    const seenNow = new Map(observations.map((seen) => [this.keyOf(seen), seen]));
    for (const [key, endedAtMs] of this.endedAtMs) if (atMs - endedAtMs >= relapseWithinMs) this.endedAtMs.delete(key);
    for (const [key, one] of this.current) if (!seenNow.has(key)) this.miss(key, one, atMs);
    for (const [key, seen] of seenNow) if (!seen.isFaint || this.current.has(key)) this.see(key, seen, atMs);
    return [...this.current.values()];
  }

  private see(key: string, seen: T, atMs: number): void {
    const sinceMs = atMs - (seen.seconds ?? 0) * 1_000;
    const one = this.current.get(key) ?? { seen, sinceMs, isConfirmed: false, isRelapse: this.endedAtMs.has(key) };
    one.isConfirmed ||= seen.seconds !== undefined || atMs - one.sinceMs >= confirmMs;
    this.current.set(key, Object.assign(one, { seen, missingSinceMs: undefined }));
  }

  private miss(key: string, one: Watched<T>, atMs: number): void {
    one.missingSinceMs ??= atMs;
    if (one.isConfirmed && atMs - one.missingSinceMs < clearMs[one.isRelapse ? 'relapse' : 'first']) return;
    this.current.delete(key);
    if (one.isConfirmed) this.endedAtMs.set(key, atMs);
  }
}
