import { currencyDecimals, type Schemas } from '@floodgate/client';

export type Order = Schemas['OrderDocument'];
export type Parcel = NonNullable<Order['parcels']>[number];
export type Recipient = NonNullable<Order['recipient']>;

/** What somebody has to do with an order, or what became of it. Each has a text and a colour. */
export type Standing =
  | 'stuck'
  | 'unpaid'
  | 'waiting'
  | 'released'
  | 'refunding'
  | 'refunded'
  | 'codes'
  | 'collected'
  | 'kept'
  | 'open'
  | Parcel['state'];

export function standingOf(order: Order): Standing {
  const { state, refunding, paidAt, parcel, atPickup, handedOverAt } = order;
  if (state === 'RELEASED') return paidAt ? 'refunded' : 'released';
  // An order that exists is only still queued while a dead letter has parked it.
  if (state === 'QUEUED') return 'stuck';
  if (refunding) return 'refunding';
  if (handedOverAt) return 'collected';
  if (state !== 'PAID' && state !== 'FULFILLED') return atPickup ? 'waiting' : 'unpaid';
  if (parcel) return parcel.state;
  if (toPack(order).length > 0) return 'open';
  return state === 'FULFILLED' && itemsOf(order).some(({ kind }) => kind === 'voucher') ? 'codes' : 'kept';
}

/** An item of an order, and what became of its units. */
export type Item = Order['items'][number] & Schemas['OrderLine'];

export const itemsOf = ({ items, lines = [], state }: Order): Item[] =>
  items.map((item) => {
    const { quantity: ordered, itemId } = item;
    // Some responses, such as that to an extension, have no lines.
    const plain = {
      kind: state === 'FULFILLED' ? 'voucher' : 'goods',
      ordered,
      out: 0,
      dropped: 0,
      owed: ordered,
    } as const;
    return { ...item, ...(lines.find((line) => line.itemId === itemId) ?? plain) };
  });

/** The goods that belong into the parcel or the bag. Shipped ones count too, so that a slip can be printed again. */
export function toPack(order: Order): Item[] {
  const { state, refunding, atPickup, handedOverAt } = order;
  const isWanted = state === 'PAID' || state === 'FULFILLED' || (state === 'ORDERED' && atPickup);
  if (!isWanted || refunding || handedOverAt) return [];
  // Goods that have left without a parcel or a hand-over are delivered by the shop that took the payment.
  if (
    state === 'FULFILLED' &&
    !order.parcel &&
    itemsOf(order).every(({ kind, owed }) => kind !== 'goods' || owed === 0)
  )
    return [];
  return itemsOf(order)
    .filter(({ kind, ordered, dropped }) => kind === 'goods' && ordered > dropped)
    .map((item) => ({ ...item, quantity: item.ordered - item.dropped }));
}

/** The items that the buyer keeps, with their units that are not refunded. */
export const notRefunded = (order: Order): Item[] =>
  itemsOf(order)
    .map((item) => ({ ...item, quantity: item.ordered - (item.refunded ?? 0) }))
    .filter(({ quantity }) => quantity > 0);

/** The shipping fee, if it was charged and not refunded yet. */
export const refundableFee = ({ shipping, refunds }: Order): Order['shipping'] =>
  shipping?.amount && !refunds.some((refund) => refund.shipping) ? shipping : undefined;

/** The items as lists and messages name them: without dropped units, unless the order has no others. */
export function remaining(order: Order): Pick<Order, 'items'> {
  const items = itemsOf(order)
    .map((item) => ({ ...item, quantity: item.ordered - item.dropped }))
    .filter(({ quantity }) => quantity > 0);
  return items.length === 0 || order.refunding || order.state === 'RELEASED' ? order : { items };
}

/** The buyer's withdrawals that wait for a refund or an answer. */
export const openWithdrawals = ({ buyerWithdrawals = [] }: Order): Schemas['BuyerWithdrawal'][] =>
  buyerWithdrawals.filter(({ state }) => state === 'open');

/** The refunds that did not reach the buyer, and wait for an operator. */
export const failedRefunds = ({ refunds }: Order): Order['refunds'] => refunds.filter(({ failedAt }) => failedAt);

/** Whether a parcel of the order can still make a step. */
export const isShippable = (order: Order): boolean => ['open', 'packed', 'shipped'].includes(standingOf(order));

/** `12.50` or `12,5` in minor units; null if it is no amount of this currency. */
export function minorUnits(text: string, currency: string): number | null {
  const decimals = currencyDecimals(currency);
  const [, whole, part = ''] = /^(\d{1,9})(?:[.,](\d+))?$/.exec(text.trim()) ?? [];
  if (whole === undefined || part.length > decimals) return null;
  return Number(whole + part.padEnd(decimals, '0'));
}

/** Whether the server refuses to ship or hand over the order. */
export const mustStay = (order: Order): boolean => Boolean(order.hold) || openWithdrawals(order).length > 0;
