import type { ItemQuantity, Money } from '@floodgate/contracts';
import { quantityOf } from '../../purchase/order/refunded-units.js';
import type { RefundBasis } from '../closing/refund/refund-shares.js';
import type { OutsideMoney } from '../money-records/outside-money.store.js';
import type { RefundRow } from '../money-records/refund.store.js';
import type { RefundReport } from './reported-refund.store.js';

/* Translates a shop's report into the order's items and currency. */

/** A refund of a shop's payment. `money` is its amount in the currency in which the shop pays it. */
export interface ShopRefund extends RefundRow {
  items: ItemQuantity[] | null;
  money: Money;
}

export const isSameMoney = (one: Money, other: Money): boolean =>
  one.amount === other.amount && one.currency === other.currency;

/** The refund of ours that a report answers. An unnamed report answers one of exactly its amount, so that the shop isn't asked to pay twice. */
export function requestedOf(report: RefundReport, refunds: readonly ShopRefund[]): ShopRefund | undefined {
  const { number, isUnnamed, paid } = report;
  if (!isUnnamed) return refunds.find((refund) => refund.number === number);
  return paid && refunds.find(({ state, money }) => state === 'WAITING' && isSameMoney(money, paid));
}

/** The units that no refund has named yet. */
export const unrefundedOf = ({ order, earlier }: RefundBasis): ItemQuantity[] =>
  order.items
    .map(({ itemId, quantity }) => ({ itemId, quantity: quantity - quantityOf(earlier.items, itemId) }))
    .filter(({ quantity }) => quantity > 0);

/**
 * The order's units that a report names. A shop's basket may hold more than the order, so other SKUs and excess units are skipped.
 * @param requested the units that staff have already taken out of the order for this refund
 */
export function unitsNamed(
  basis: RefundBasis,
  { items = [] }: RefundReport,
  requested: readonly ItemQuantity[],
): ItemQuantity[] {
  return unrefundedOf(basis).flatMap(({ itemId, quantity: left }) => {
    const { skuId } = basis.order.items.find((item) => item.itemId === itemId)!;
    const named = items.reduce((sum, item) => sum + (item.skuId === skuId ? item.quantity : 0), 0);
    const quantity = Math.min(left, named - quantityOf(requested, itemId));
    return quantity > 0 ? [{ itemId, quantity }] : [];
  });
}

/**
 * What a refund is worth in the order's currency. Money in the payment's own currency returns its share of the price. No rate is known for
 * a third currency, so such a refund is worth 0.
 */
export function worthOf(paid: Money, payment: OutsideMoney, refunds: readonly ShopRefund[]): number {
  if (paid.currency === payment.currency) return paid.amount;
  if (paid.currency !== payment.paid?.currency) return 0;
  const made = refunds.filter(({ state, money }) => state === 'DONE' && money.currency === paid.currency);
  const left = payment.paid.amount - made.reduce((sum, { money }) => sum + money.amount, 0);
  // Rounding down leaves the last cent for the refund that returns the last of the money.
  return paid.amount >= left ? payment.amount : Math.floor((paid.amount * payment.amount) / payment.paid.amount);
}
