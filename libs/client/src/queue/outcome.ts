import { notFinal, notWanted, otherOrder, undecided, type Refusal, type Result } from '../http/refusal.js';
import { listMyReservations } from '../orders.js';
import { attemptFor, attemptName, isOverAt, isSame, writeAttempt } from '../reserve/attempt.js';
import type { Accepted, QueueEntry, Reservation } from '../types.js';
import type { Watch } from './entry-refusal.js';
import type { MyEntry, QueuedRequest } from './my-entry.js';

/** Waits for this request's outcome, which can differ from the entry's, since all of a buyer's tabs and devices share one entry. */
export async function untilDecided(mine: MyEntry, request: QueuedRequest): Promise<Result<Accepted>> {
  const { account, items } = request;
  let own: QueueEntry | undefined;
  const watch: Watch = { stockAtStart: mine.sale };
  // Pages load this part only once a buyer is waiting. If it does not arrive, the entry simply stays.
  if (!request.waitsForReturns)
    import('./entry-refusal.js').then(
      (loaded) => loaded.leaveIfHopeless(mine, request, watch),
      () => {},
    );
  try {
    for (; mine.account === account; await mine.nextChange()) {
      const { entry, order } = mine;
      if (mine.isStale) continue;
      // Once an entry has left, the server shows the buyer's previous one again.
      if (!entry || (own && entry.enteredAt < own.enteredAt)) return watch.refusal ?? notWanted;
      // A change keeps the rank, whereas a new rank may mean that this request has won in between.
      if (!isSame(entry.items, items))
        return entry.rank === own?.rank ? notWanted : findOrder(mine, request, own ?? entry);
      own = entry;
      const outcome = order ? resultOf(mine, request, order, entry.receipt) : refusalIn(entry);
      if (outcome) return outcome;
    }
    return undecided;
  } finally {
    watch.isOver = true;
  }
}

function refusalIn({ state, skipReason, total, maxTotal }: QueueEntry): Refusal | null {
  if (state === 'ENDED') return { ok: false, code: 'SALE_ENDED', detail: 'The sale has ended.', status: 0 };
  // The entry stays, so that the buyer can accept the new total and keep the rank.
  return skipReason === 'price-changed' && maxTotal
    ? notFinal({ ok: false, code: 'PRICE_CHANGED', detail: 'The price has changed.', status: 0, total, maxTotal })
    : null;
}

async function findOrder(mine: MyEntry, request: QueuedRequest, { enteredAt }: QueueEntry): Promise<Result<Accepted>> {
  const list = await listMyReservations(mine.client, mine.saleId);
  if (!list.ok) return undecided;
  const order = list.value.items.find((one) => fills(one, request) && !isOverAt(one, Date.parse(enteredAt)));
  return order ? resultOf(mine, request, order) : notWanted;
}

/** Stores the order like a direct one, so that repeating the call returns it even after the entry has moved on. */
function resultOf(
  { client, saleId }: MyEntry,
  request: QueuedRequest,
  order: Reservation,
  receipt = '',
): Result<Accepted> {
  const { id: reservationId, items, number, pollAfterMs, updatedAt: judgedAt } = order;
  if (!fills(order, request)) return otherOrder(reservationId);
  const statusUrl = `/v1/reservations/${reservationId}`;
  const value: Accepted = { reservationId, state: 'QUEUED', number, pollAfterMs, judgedAt, statusUrl, receipt, items };
  if (isSame(items, request.items))
    writeAttempt(client, attemptName(request.account, saleId, items), { ...attemptFor(null, items), accepted: value });
  return { ok: true, value };
}

const fills = (order: Reservation, { items, allowPartial, essentialItemIds }: QueuedRequest): boolean =>
  isSame(
    order.items,
    items.filter(
      (item) =>
        !allowPartial ||
        essentialItemIds?.includes(item.itemId) ||
        order.items.some(({ itemId }) => itemId === item.itemId),
    ),
  );
