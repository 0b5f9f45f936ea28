import { notWanted, type Refusal, type Result } from '../http/refusal.js';
import { isSame } from '../reserve/attempt.js';
import type { Accepted, QueueEntry, Sale } from '../types.js';
import type { MyEntry } from './my-entry.js';
import { soldOutFor } from './progress.js';

/**
 * Waits until the current entry is decided or replaced. An abort only ends the waiting.
 * @param stays whether the entry stays in the queue while it cannot be served. Otherwise it leaves, so that no order follows a refusal
 */
export async function untilDecided(mine: MyEntry, stays: boolean, signal?: AbortSignal): Promise<Result<Accepted>> {
  const { entry: first, sale: stockAtStart } = mine;
  for (;;) {
    const { entry, sale } = mine;
    const outcome = outcomeOf(mine);
    if (outcome) return outcome;
    if (signal?.aborted || !isSame(entry?.items, first?.items)) return notWanted;
    const mayGiveUp = !stays && entry?.state === 'WAITING' && sale && sale !== stockAtStart;
    const refusal = mayGiveUp && (skipRefusal(entry, sale) ?? soldOutFor(entry, sale));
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

/** What a direct reservation would be told. The entry does not say which purchase limit applies, so this names the strictest. */
function skipRefusal({ skipReason, items }: QueueEntry, { limits, items: offered }: Sale): Refusal | null {
  if (!skipReason || skipReason === 'part-costs-more') return null;
  const refusal = { ok: false, detail: `The entry was skipped: ${skipReason}.`, status: 0 } as const;
  if (skipReason === 'buyer-blocked') return { ...refusal, code: 'BUYER_BLOCKED' };
  const reached = { ...refusal, code: 'LIMIT_REACHED', scope: 'sale' } as const;
  if (skipReason === 'other-session') return { ...reached, limit: 1, otherSession: true };
  if (skipReason === 'unpaid-limit-reached')
    return { ...reached, limit: limits.unpaidReservations ?? 1, unpaidReservations: true };
  const ofItems = offered.flatMap(({ id, perAccount, productLimit }) =>
    items.some(({ itemId }) => itemId === id) ? [perAccount, productLimit] : [],
  );
  const limit = Math.min(...[limits.perAccount, limits.perIp, ...ofItems].map((one) => one ?? Infinity));
  return { ...reached, limit, scope: limit === limits.perAccount ? 'sale' : limit === limits.perIp ? 'ip' : 'item' };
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
