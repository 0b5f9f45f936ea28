import { setTimeout as wait } from 'node:timers/promises';
import type { AttemptResult } from '@floodgate/contracts';

/** Longer than the lower numbers have to come at an opening, and well below the ten seconds after which clients give up. */
export const heldMaxMs = 5_000;

/** Holds attempts open while buyers with lower numbers may still come for their units, and sends them again. */
export class HeldAttempts {
  /** Monotonic milliseconds. */
  now: () => number = () => performance.now();
  wait: (ms: number) => Promise<void> = wait;
  private readonly holders = new Set<string>();

  /**
   * Sends an attempt until it is decided. The result is `waits` if that takes too long: the buyer then has to ask again. A person has only
   * one attempt held, so that a program that asks all the time occupies one connection.
   * @param holder the sale and the person
   * @param send returns null if the buyer has disconnected
   * @returns `heldMs`: for how long the attempt has waited on purpose
   */
  async untilDecided(
    holder: string,
    send: (isFirst: boolean) => Promise<AttemptResult> | null,
  ): Promise<{ result: AttemptResult; heldMs: number }> {
    const refused = { result: { word: 'waits' }, heldMs: 0 } as const;
    if (this.holders.has(holder)) return refused;
    let result = await send(true);
    if (result?.word !== 'waits' || this.holders.has(holder)) return result ? { result, heldMs: 0 } : refused;
    this.holders.add(holder);
    const sinceMs = this.now();
    try {
      while (result?.word === 'waits' && this.now() - sinceMs < heldMaxMs) {
        await this.wait(Math.min(result.waitMs ?? 0, sinceMs + heldMaxMs - this.now()));
        result = await send(false);
      }
      return { result: result ?? refused.result, heldMs: this.now() - sinceMs };
    } finally {
      this.holders.delete(holder);
    }
  }
}
