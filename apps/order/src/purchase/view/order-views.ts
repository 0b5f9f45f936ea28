import {
  chargesOf,
  chargeFields,
  shippingField,
  type Money,
  type OrderRefundView,
  type OrderView,
  type ReservationState,
  type ReservationView,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { termsOf, type Offer } from '../../stock/offer/read-offers.js';
import type { IssuedCode } from '../codes/code-reader.js';
import type { OrderRow } from '../order/order-row.js';
import { causeOf, publicState } from '../order/order-transitions.js';

/**
 * `replacedBy`: the new order that a late payment has bought instead of this closed one. `replaces`: the closed order
 * that this new one replaced.
 */
export type Replacement = Pick<OrderView, 'replacedBy' | 'replaces'>;

/** Banks need up to ten working days until a buyer sees the money. Payment providers promise five to ten. */
const refundArrivesMs = 14 * 86_400_000;

/**
 * @param madeAt when the provider sent the money; null if it has not yet
 * @param isPart the buyer keeps the order
 */
export const refundView = (amount: Money, madeAt: Date | null, isPart: boolean): OrderRefundView => ({
  amount,
  madeAt: timeOrNull(madeAt),
  arrivesBy: madeAt && isoTime(madeAt.getTime() + refundArrivesMs),
  ...(isPart ? { isPart } : {}),
});

/**
 * When a client should ask again: a queued order is decided within moments, a payment takes a person's time, and final
 * states do not change.
 */
const pollAfterMs: Record<ReservationState, number> = {
  QUEUED: 500,
  ORDERED: 2_000,
  PAID: 2_000,
  FULFILLED: 0,
  RELEASED: 0,
};

/** @param vouchers ids of the sale's voucher items; their orders are final only when the codes have been issued */
export function reservationView(order: OrderRow, vouchers: ReadonlySet<string>): ReservationView {
  const state = publicState(order.state, order.payBy);
  const queued = state === 'QUEUED';
  // For goods PAID is final. An order that waits for codes or a refund will change again.
  const paidForGood = order.state === 'PAID' && !order.items.some(({ itemId }) => vouchers.has(itemId));
  const terminal = state === 'RELEASED' || paidForGood || order.state === 'FULFILLED';
  return {
    id: order.rid,
    saleId: order.saleId,
    items: order.items,
    state,
    terminal,
    reason: order.state === 'CLOSED' ? order.reason : null,
    orderId: queued ? null : order.rid,
    amount: queued ? null : amountOf(order),
    ...(queued ? {} : chargeFields(chargesOf(order), order.currency)),
    payBy: timeOrNull(order.payBy),
    number: order.number,
    ahead: queued ? null : 0,
    version: order.version,
    updatedAt: isoTime(order.updatedAt.getTime()),
    pollAfterMs: terminal ? 0 : pollAfterMs[state],
    reference: order.reference,
    ...(order.maxTotal === null
      ? {}
      : { priceChanged: { total: amountOf(order), maxTotal: { amount: order.maxTotal, currency: order.currency } } }),
  };
}

export function orderView(
  order: OrderRow,
  offer: Offer,
  replacement: Replacement & Pick<OrderView, 'refund' | 'lines' | 'buyerWithdrawals' | 'withdrawable'> = {},
): OrderView {
  const cause = causeOf(order);
  const terms = termsOf(order, offer);
  return {
    id: order.rid,
    reservationId: order.rid,
    saleId: order.saleId,
    items: offer.items.map(({ itemId, skuId, title, options, imageUrl, quantity, price, taxRate }) => ({
      itemId,
      skuId,
      title,
      ...(options && { options }),
      ...(imageUrl !== null && { imageUrl }),
      quantity,
      price: { amount: price, currency: order.currency },
      ...(taxRate !== null && { taxRate }),
    })),
    ...shippingField(chargesOf(order), order.currency),
    amount: amountOf(order),
    state: publicState(order.state, order.payBy),
    reason: order.state === 'CLOSED' ? order.reason : null,
    payBy: timeOrNull(order.payBy),
    createdAt: isoTime(order.createdAt.getTime()),
    updatedAt: isoTime(order.updatedAt.getTime()),
    reference: order.reference,
    ...(order.shopOrderNumber === null ? {} : { shopOrderNumber: order.shopOrderNumber }),
    ...(offer.isWithdrawn ? { saleWithdrawn: true } : {}),
    ...(offer.isPickup ? { atPickup: true } : {}),
    ...(cause ? { cause } : {}),
    ...(terms ? { terms } : {}),
    ...replacement,
  };
}

/** Adds the issued codes to the order, and to the items that they belong to. */
export function withCodes(order: OrderView, issued: readonly IssuedCode[]): OrderView {
  const codes = Map.groupBy(issued, ({ itemId }) => itemId);
  return {
    ...order,
    items: order.items.map((item) => {
      const own = codes.get(item.itemId);
      return own ? { ...item, codes: own.map(({ code }) => code) } : item;
    }),
    codes: issued.map(({ code }) => code),
  };
}

const amountOf = (order: OrderRow): Money => ({ amount: order.amount, currency: order.currency });
const timeOrNull = (time: Date | null): string | null => (time ? isoTime(time.getTime()) : null);
