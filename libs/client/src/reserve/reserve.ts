import type { Client } from '../client.js';
import { notWanted, type Result } from '../http/refusal.js';
import { MyEntry } from '../queue/my-entry.js';
import { untilDecided } from '../queue/outcome.js';
import { isPending } from '../queue/queue-entry.js';
import { getSale, lastSale } from '../sales.js';
import type { Accepted, ReservationItem } from '../types.js';
import { attemptName, attemptFor, isSame, writeAttempt } from './attempt.js';
import { submit, type ReserveOptions } from './submit.js';

/**
 * Reserves the items: all or none. However often and in however many tabs the buyer clicks, even after a reload or a
 * lost response, there is one reservation of these items. A new one is possible after a refusal, when the order is
 * over, or with other quantities. In a sale with a queue, it joins the queue and waits for the buyer's turn, however
 * long that takes.
 */
export async function reserve(
  client: Client,
  saleId: string,
  items: readonly ReservationItem[],
  options: ReserveOptions = {},
): Promise<Result<Accepted>> {
  const { signal, onWait, waitsForReturns = false } = options;
  const mine: MyEntry = new MyEntry(client, saleId, async () => {
    const sale = await getSale(client, saleId);
    if (sale.ok && mine.listeners.size > 0) mine.see(sale.value);
  });
  mine.sale = lastSale(client, saleId) ?? null;
  // Its listener keeps the entry's reads going until `stop`.
  mine.listeners.add(() => {});
  try {
    const direct = await submit(client, saleId, items, { ...options, mine, readsFirst: true });
    if (direct) return direct;
    // A simultaneous call may have sent the entry.
    if (mine.entry === undefined) await mine.read();
    if (mine.entry === undefined) return mine.failure ?? notWanted;
    if (isPending(mine.entry)) onWait?.();
    void mine.readStock();
    let result = await untilDecided(mine, waitsForReturns, signal);
    if (signal?.aborted && isPending(mine.entry) && isSame(mine.entry.items, items)) {
      const exit = await mine.leave();
      result = exit.ok ? await untilDecided(mine, true) : exit;
    }
    // `reserveAll` must be able to tell that the buyer already has these items.
    const name = attemptName((await client.account()) ?? '', saleId, items);
    if (result.ok && isSame(mine.order?.items, items))
      writeAttempt(client, name, { ...attemptFor(null, items), accepted: result.value });
    return result;
  } finally {
    mine.stop();
  }
}
