import {
  keyOf,
  respectsWithdrawals,
  whyOf,
  type RequestOf,
  type Cause,
  type MovedParcelView,
  type PlainReason,
  type View,
} from '@floodgate/contracts';
import type { Holds } from '../common/find-holds.js';
import type { Parcels } from './parcel.js';
import { advanced, firstLeaving, moveAll } from './parcel-steps.js';
import type { DeliveredOrder } from './parcel.store.js';

export interface MovedOrders {
  results: MovedParcelView[];
  /** The new parcels of the orders that have moved. */
  changed: Map<string, Parcels>;
  /** The orders of which a parcel is newly packed or leaves. */
  sending: DeliveredOrder[];
  /** The number of the first parcel that leaves, by order. */
  leaving: Map<string, number>;
}

const stateReasons: Readonly<Record<string, PlainReason>> = {
  REFUNDING: 'parcel-order-refunding',
  RELEASED: 'parcel-order-released',
  WITHDRAWN: 'parcel-sale-withdrawn',
  HANDED_OVER: 'parcel-handed-over',
  NOTHING_OWED: 'parcel-has-no-goods',
  BUYER_WITHDREW: 'parcel-held-back',
};

const holdReasons = {
  dispute: 'parcel-order-disputed',
  household: 'parcel-household-review',
} as const satisfies Record<View.OrderHold, PlainReason>;

/** The orders that must not leave. A request can still record parcels that have already left, which get a warning. */
export interface Concerns {
  withdrawn: readonly string[];
  holds: Holds;
}

/**
 * Does the step in memory.
 * @param withheld the orders of which nothing more may be packed or leave, with their states
 */
export function moveOrders(
  {
    step,
    needsAddress,
    needsNumber,
    despiteHold,
    despiteWithdrawal,
    parcels: requests,
  }: Omit<RequestOf<'move-parcels'>, 'actor'>,
  orders: readonly DeliveredOrder[],
  withheld: ReadonlyMap<string, string | null> = new Map(),
  { withdrawn, holds }: Concerns = { withdrawn: [], holds: new Map() },
): MovedOrders {
  const found = new Map(orders.map((order) => [order.rid, order]));
  const changed = new Map<string, Parcels>();
  const leaving = new Map<string, number>();
  const sending = new Set<DeliveredOrder>();
  const nowMs = Date.now();
  const resultOf = (request: (typeof requests)[number]): MovedParcelView => {
    const order = found.get(request.rid);
    if (!order) return refused('parcel-order-unknown');
    const parcels = changed.get(request.rid) ?? order.parcels;
    const moved = moveAll(parcels, { ...request, step }, nowMs);
    if (moved === 'unchanged') return { result: 'unchanged' };
    if ('error' in moved) return refused(moved.error);
    // A parcel that is on its way can be corrected and can arrive, whatever has become of its order.
    const number = firstLeaving(parcels, moved.parcels);
    const isSending = number !== undefined || advanced(parcels, moved.parcels).some(([, state]) => state === 'packed');
    if (isSending && withheld.has(order.rid))
      return refused(stateReasons[withheld.get(order.rid) ?? ''] ?? 'parcel-order-unpaid');
    const hold = isSending && (order.awaitsReview ? 'household' : holds.get(order.rid));
    if (hold && !despiteHold) return refused(holdReasons[hold]);
    const isWithdrawn = isSending && withdrawn.includes(order.rid);
    if (isWithdrawn && respectsWithdrawals({ despiteHold, despiteWithdrawal })) return refused('parcel-held-back');
    if (needsNumber && number !== undefined && !moved.parcels.get(number)?.trackingNumber)
      return refused('tracking-number-missing');
    const lacksAddress = isSending && order.awaitsAddress;
    // Without an address, nobody can tell whose household it is.
    if (lacksAddress && (needsAddress || (order.isOnePerHousehold && !despiteHold)))
      return refused('parcel-has-no-address');
    changed.set(order.rid, moved.parcels);
    if (isSending) sending.add(order);
    if (number !== undefined && !leaving.has(order.rid)) leaving.set(order.rid, number);
    if (hold) return warned(holdReasons[hold]);
    if (isWithdrawn) return warned('parcel-buyer-withdrew');
    return lacksAddress ? warned('parcel-has-no-address') : { result: 'moved' };
  };
  const results = requests.map(resultOf);
  return { results, changed, sending: [...sending], leaving };
}

const refused = (cause: Cause): MovedParcelView => ({
  result: 'refused',
  message: whyOf(cause).message,
  ...keyOf(cause),
});
const warned = (reason: PlainReason): MovedParcelView => ({ result: 'moved', warning: whyOf(reason).message, reason });
