import { isOver, isVoucher, priceOf, sum, takesOwnMoney } from './records.js';
import type { Records, Item, Order, Payment, Product } from './records.js';
import { shippingTerms, type Features } from './features.js';

// The rules of docs/build/payments.md, written a second time. This file imports nothing of the platform, so a wrong
// rule there is not wrong here.

/** The least and the most. They differ where the records cannot know which of two events the platform has handled first. */
export type Range = readonly [min: number, max: number];

/** The shipping fee of an order with these items. */
export function feeOf({ shipping }: Features, items: readonly Pick<Item, 'product' | 'price' | 'quantity'>[]): number {
  const terms = shippingTerms[shipping];
  if (terms === null || items.every(isVoucher)) return 0;
  return terms.freeFrom !== null && priceOf({ items, fee: 0 }) >= terms.freeFrom ? 0 : terms.fee;
}

/** The payment that pays for the order. If the shop and a provider have both taken money, the shop's response has told which. */
export function payerOf({ state, payments }: Order): Payment | undefined {
  const able = state === 'paid' ? payments.filter(({ isSpare }) => !isSpare) : [];
  return able.find(takesOwnMoney) ?? able[0];
}

/**
 * What the buyer has paid for the order. It is less than the price with a coupon. Of late money, what exceeds a lowered
 * price goes back.
 */
export const paidFor = (order: Order): number => Math.min(payerOf(order)?.taken ?? 0, priceOf(order));

/** Goods count as delivered as soon as their shop is paid, whatever parcels it reports. Only the shop can say that they are back. */
export const isWithShop = ({ shopDelivery, state, isHandedOver }: Order, item: Item): boolean =>
  shopDelivery === 'delivers' && state === 'paid' && !isHandedOver && !isVoucher(item) && item.refunded < item.quantity;

export const haveGoodsLeft = (order: Order): boolean =>
  order.isHandedOver ||
  (order.shopDelivery ? order.items.some((item) => isWithShop(order, item)) : order.parcel === 'shipped');

export const redeemedOf = ({ codes }: Item): number => codes.filter(({ state }) => state === 'redeemed').length;

/** Whether money that went back without a request to the platform has ended the order. */
const isRefundedOutside = (order: Order): boolean =>
  order.refundedAtProvider > 0 &&
  order.refundedAtProvider + order.refundedByStaff >= paidFor(order) &&
  !order.goesOnWithoutMoney;

/** Whether a paid order has ended, or will as soon as its money is back. */
export function hasEnded(order: Order): boolean {
  if (order.end !== null) return true;
  if (isRefundedOutside(order)) return true;
  const hasVoucher = (item: Item): boolean =>
    item.codes.length > 0 && (redeemedOf(item) > 0 || item.refunded < item.quantity);
  const keepsSomething = haveGoodsLeft(order) || order.items.some(hasVoucher);
  return order.session.isWithdrawn && !keepsSomething;
}

export const isStanding = (order: Order): boolean => order.state === 'paid' && !hasEnded(order);

/** Goods that the merchant must still send. */
export const toShip = (order: Order, item: Item): number => (order.session.isWithdrawn ? 0 : inHouse(order, item));

/** Codes that the till must still accept. */
export const usable = (order: Order, item: Item): number =>
  isVoucher(item) && isStanding(order) ? Math.max(0, item.quantity - item.refunded - redeemedOf(item)) : 0;

/** The units that the buyer has not got or used yet. */
export const owedOf = (order: Order, item: Item): number => toShip(order, item) + usable(order, item);

/** The money that the merchant keeps. A withdrawal returns the price of the goods that have not left, and the fee if none have. */
export function keptOf(order: Order): number {
  if (!isStanding(order)) return order.chargeback?.isReversed ? order.chargeback.amount : 0;
  const fee = order.isFeeRefunded || haveGoodsLeft(order) ? 0 : order.fee;
  const withdrawn = order.session.isWithdrawn
    ? sum(order.items.map((item) => inHouse(order, item) * item.price)) + fee
    : 0;
  const share = withdrawn === 0 ? 0 : (withdrawn * paidFor(order)) / priceOf(order);
  return Math.max(0, paidFor(order) - order.refundedByStaff - order.refundedAtProvider - share);
}

/** The units of a product that can still be sold, in all sessions. A negative maximum means that a unit was sold twice. */
export function freeOf(records: Records, product: Product, hasSpareCodes: boolean): Range {
  const gone = records.orders.flatMap((order) =>
    order.items.filter((item) => item.product === product).map((item) => goneOf(order, item)),
  );
  const held = sum(records.preOrders.filter((one) => one.isOpen && one.product === product).map((one) => one.quantity));
  const lostWaves = sum(records.sessions.filter(isOver).map(({ waveUnits }) => waveUnits));
  const min = product.units - lostWaves - held - sum(gone.map(([, most]) => most));
  // A voucher without a code may be written off.
  const isSure = product.kind === 'goods' || hasSpareCodes;
  return [isSure ? Math.max(0, min) : 0, product.units - sum(gone.map(([least]) => least))];
}

/** The units of an order that count as sold: its buyer has them, or will get them. */
export function soldOf(order: Order, item: Item): number {
  if (!isStanding(order)) return 0;
  return item.quantity - item.refunded - (order.session.isWithdrawn ? inHouse(order, item) : 0);
}

/** The units of an order that no other buyer can get: those that are sold or written off. */
export function goneOf(order: Order, item: Item): Range {
  const { quantity, refunded, freed, missing } = item;
  if (order.state === 'unpaid') return [0, quantity];
  if (order.state === 'released') return [missing, missing];
  const notFreed = quantity - freed;
  const isGivenBack = hasEnded(order) ? order.end !== 'missing' : order.session.isWithdrawn && !isVoucher(item);
  if (!isGivenBack) return [notFreed, notFreed];
  const out = isVoucher(item) ? redeemedOf(item) : haveGoodsLeft(order) || order.isAbandoned ? quantity : 0;
  const gone = notFreed - Math.max(0, quantity - refunded - out);
  // Nobody has said that these units are in stock, unless the sale's withdrawal has ended the order first.
  if (order.end === null && isRefundedOutside(order)) return [order.session.isWithdrawn ? gone : notFreed, notFreed];
  // The order may have ended before its parcel was taken back.
  return [gone, order.wasShipped && !isVoucher(item) ? notFreed : gone];
}

function inHouse(order: Order, item: Item): number {
  const isOwed = !isVoucher(item) && isStanding(order) && !haveGoodsLeft(order) && !order.isAbandoned;
  return isOwed ? item.quantity - item.refunded : 0;
}
