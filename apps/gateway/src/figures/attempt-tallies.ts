import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import type { Refusal } from '@floodgate/contracts';
import { Shutdown } from '@floodgate/platform';
import { isRefusal, Services } from '../services.js';

/** A crash loses the attempts of at most this time. */
const storeAfterMs = 5_000;
const retryAfterMs = 30_000;
/** A quiet tally leaves the memory. The next attempt begins another one, which is one more row in Postgres. */
const keptMs = 3_600_000;

interface Tally {
  readonly id: string;
  attempts: number;
  readonly refused: Map<string, number>;
  readonly missed: Map<string, number>;
  storedAttempts: number;
  storedAtMs: number;
}

/** Counts all attempts of each sale at this gateway, and has the order service store the totals for the sale's result. */
@Injectable()
export class AttemptTallies {
  private readonly tallies = new Map<string, Tally>();
  /** Runs only while there are attempts to store. */
  private timer: NodeJS.Timeout | null = null;

  constructor(
    private readonly services: Services,
    shutdown: Shutdown,
  ) {
    shutdown.onDrain('attempt tallies', async () => {
      await this.store();
      if (this.timer) clearTimeout(this.timer);
    });
  }

  /**
   * @param saleId of a sale that exists
   * @param refusal null if the buyer got a reservation
   * @param reason the refusal's code and scope
   */
  count(saleId: string, refusal: Refusal | null, reason: string): void {
    // Otherwise the result of a sale would change for ever.
    if (refusal?.code === 'SALE_ENDED') return;
    const tally = this.tallies.get(saleId) ?? this.begin(saleId);
    tally.attempts++;
    this.timer ??= this.storeIn(storeAfterMs);
    if (!refusal) return;
    addOne(tally.refused, reason);
    const itemId = missedItem(refusal);
    if (itemId !== null) addOne(tally.missed, itemId);
  }

  private begin(saleId: string): Tally {
    const counts = { attempts: 0, refused: new Map<string, number>(), missed: new Map<string, number>() };
    const tally = { id: randomUUID(), ...counts, storedAttempts: 0, storedAtMs: performance.now() };
    this.tallies.set(saleId, tally);
    return tally;
  }

  private storeIn(delayMs: number): NodeJS.Timeout {
    return setTimeout(() => {
      this.timer = null;
      void this.store();
    }, delayMs).unref();
  }

  private async store(): Promise<void> {
    const changed: [string, Tally][] = [];
    for (const [saleId, tally] of this.tallies)
      if (tally.attempts > tally.storedAttempts) changed.push([saleId, tally]);
      else if (performance.now() - tally.storedAtMs > keptMs) this.tallies.delete(saleId);
    await Promise.all(changed.map(([saleId, tally]) => this.storeOne(saleId, tally)));
  }

  private async storeOne(saleId: string, tally: Tally): Promise<void> {
    const { id: tallyId, attempts } = tally;
    const refused = Object.fromEntries(tally.refused);
    const missed = Object.fromEntries(tally.missed);
    const response = await this.services.request('record-attempts', { saleId, tallyId, attempts, refused, missed });
    if (isRefusal(response)) {
      this.timer ??= this.storeIn(retryAfterMs);
      return;
    }
    tally.storedAttempts = Math.max(tally.storedAttempts, attempts);
    tally.storedAtMs = performance.now();
  }
}

function addOne(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

/** The item that the buyer asked for, and of which no unit was free. */
function missedItem({ code, reason, extra }: Refusal): string | null {
  if (code !== 'SOLD_OUT' || reason === 'sale-sold-out' || extra?.['remaining'] !== 0) return null;
  const itemId = extra['itemId'];
  return typeof itemId === 'string' && itemId !== '' ? itemId : null;
}
