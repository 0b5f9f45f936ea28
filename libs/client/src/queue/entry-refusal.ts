import type { Refusal } from '../http/refusal.js';
import { returningUnits } from '../session/sale-view.js';
import type { QueueEntry, Sale } from '../types.js';
import type { MyEntry, QueuedRequest } from './my-entry.js';

/** What a pending call shares with `leaveIfHopeless`. */
export interface Watch {
  stockAtStart: Sale | null;
  /** Why the entry is leaving. */
  refusal?: Refusal;
  /** Whether the call has returned. */
  isOver?: boolean;
}

/** Leaves the queue once the request cannot be served, so that no order follows its refusal. */
export async function leaveIfHopeless(
  mine: MyEntry,
  { account, items, signal }: QueuedRequest,
  watch: Watch,
): Promise<void> {
  const findRefusal = (): Refusal | null => {
    const { entry, sale } = mine;
    const isOwn = !watch.isOver && !signal?.aborted && mine.account === account && mine.isWaitingFor(items);
    return isOwn && sale && entry?.state === 'WAITING' && entry.skipReason !== 'price-changed'
      ? refusalFor(entry, sale)
      : null;
  };
  // Giving up takes a stock that is newer than the entry, and the next check may be minutes away.
  if (findRefusal()) void mine.readStock();
  for (; !watch.isOver; await mine.nextChange()) {
    if (mine.sale === watch.stockAtStart || !findRefusal()) continue;
    // Another device may have changed the entry.
    await mine.read();
    const refusal = !mine.failure && findRefusal();
    if (!refusal) continue;
    watch.refusal = refusal;
    await mine.leave();
  }
}

/** Why a waiting entry cannot be served, in the terms of a direct reservation. Null if it is worth waiting. */
const refusalFor = (entry: QueueEntry, sale: Sale): Refusal | null =>
  skipRefusal(entry, sale) ?? soldOutFor(entry, sale);

/** The entry does not say which purchase limit applies, so this names the strictest. */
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

/**
 * The refusal for a buyer who does not want to wait for returned units. Null while the entry can be served, and while the whole sale is
 * waiting for more units, because there is nothing else to choose then.
 */
function soldOutFor(entry: QueueEntry, sale: Sale): Refusal | null {
  const { items, allowPartial, essentialItemIds, extraItemIds = [], skipReason } = entry;
  const short = sale.items.filter(({ id, remaining }) =>
    items.some((one) => one.itemId === id && one.quantity > remaining),
  );
  const shortMain = short.filter(({ id }) => !extraItemIds.includes(id));
  const lacksMain = shortMain.length === items.length - extraItemIds.length;
  const essential = short.find(({ id }) => essentialItemIds?.includes(id)) ?? (lacksMain ? shortMain[0] : undefined);
  if (sale.state !== 'OPEN' || short.length < (allowPartial && !skipReason && !essential ? items.length : 1))
    return null;
  const item = essential ?? short[0]!;
  const { id: itemId, remaining, unpaid, nextUnitsAt: moreAt } = item;
  if ((unpaid || moreAt) && sale.items.every(({ soldOut }) => soldOut)) return null;
  const more = { mayReturn: returningUnits(item) > 0, ...(moreAt && { nextUnitsAt: moreAt }) };
  return { ok: false, code: 'SOLD_OUT', detail: 'Too few units are left.', status: 0, itemId, remaining, ...more };
}
