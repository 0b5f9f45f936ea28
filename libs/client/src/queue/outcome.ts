import { notWanted, type Result } from '../http/refusal.js';
import { isSame } from '../reserve/attempt.js';
import type { Accepted } from '../types.js';
import type { MyEntry } from './my-entry.js';
import type { refusalFor } from './entry-refusal.js';

/**
 * Waits until the current entry is decided or replaced. An abort only ends the waiting.
 * @param stays whether the entry stays in the queue while it cannot be served. Otherwise it leaves, so that no order follows a refusal
 */
export async function untilDecided(mine: MyEntry, stays: boolean, signal?: AbortSignal): Promise<Result<Accepted>> {
  const { entry: first, sale: stockAtStart } = mine;
  let findRefusal: typeof refusalFor | undefined;
  // Pages load this part only once a buyer is waiting. If it does not arrive, the entry simply stays.
  if (!stays)
    import('./entry-refusal.js').then(
      (loaded) => {
        findRefusal = loaded.refusalFor;
        // Giving up takes a stock that is newer than the entry, and the next check may be minutes away.
        if (first?.state === 'WAITING' && mine.sale && findRefusal(first, mine.sale)) void mine.readStock();
      },
      () => {},
    );
  for (;;) {
    const { entry, sale } = mine;
    const outcome = outcomeOf(mine);
    if (outcome) return outcome;
    if (signal?.aborted || !isSame(entry?.items, first?.items)) return notWanted;
    const mayGiveUp = entry?.state === 'WAITING' && sale && sale !== stockAtStart;
    const refusal = mayGiveUp && findRefusal?.(entry, sale);
    if (refusal) {
      await mine.leave();
      if (!mine.entry) return refusal;
    }
    if (!outcomeOf(mine) && !signal?.aborted) await nextChange(mine, signal);
  }
}

function outcomeOf({ entry, order }: MyEntry): Result<Accepted> | null {
  if (!entry) return notWanted;
  const { state, skipReason, total, maxTotal, receipt = '' } = entry;
  if (order) {
    const { id: reservationId, number, pollAfterMs, updatedAt: judgedAt } = order;
    const statusUrl = `/v1/reservations/${reservationId}`;
    return { ok: true, value: { reservationId, state: 'QUEUED', number, pollAfterMs, judgedAt, statusUrl, receipt } };
  }
  if (state === 'ENDED') return { ok: false, code: 'SALE_ENDED', detail: 'The sale has ended.', status: 0 };
  // The entry stays, so that the buyer can accept the new total and keep the rank.
  return skipReason === 'price-changed' && maxTotal
    ? { ok: false, code: 'PRICE_CHANGED', detail: 'The price has changed.', status: 0, total, maxTotal }
    : null;
}

const nextChange = ({ listeners }: MyEntry, signal?: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    const end = (): void => {
      listeners.delete(end);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    listeners.add(end);
    signal?.addEventListener('abort', end);
  });
