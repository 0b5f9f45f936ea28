import {
  because,
  paidFor,
  refuse,
  refuseField,
  type ItemQuantity,
  type OrderView,
  type Refusal,
} from '@floodgate/contracts';
import type { PaymentMoney } from '../../../purchase/money/payment-money.js';

/** An order, its payment, and what earlier refunds have named. */
export interface RefundBasis {
  order: Pick<OrderView, 'items' | 'amount' | 'shipping' | 'state'>;
  /** Absent: the order cost nothing. */
  payment: Pick<PaymentMoney, 'taken'> | undefined;
  earlier: { items: readonly ItemQuantity[]; hasShipping: boolean };
}

/** What the buyer has paid for these units, in minor units. */
export function itemsShare({ order, payment, earlier }: RefundBasis, items: readonly ItemQuantity[]): number | Refusal {
  let sum = 0;
  for (const [index, { itemId, quantity }] of items.entries()) {
    const item = order.items.find((one) => one.itemId === itemId);
    const at = `/items/${index}/itemId`;
    if (!item) return refuseField(at, because('item-not-in-order', { itemId }));
    if (items.findIndex((one) => one.itemId === itemId) < index)
      return refuseField(at, because('item-listed-twice', { itemId }));
    const left = item.quantity - unitsOf(earlier.items, itemId);
    if (quantity > left) {
      const cause = because('too-many-refunded', { remaining: left, itemId });
      return refuse('INVALID_TRANSITION', cause, { state: order.state, itemId, remaining: left });
    }
    sum += quantity * item.price.amount;
  }
  if (!payment) return sum;
  // The last units get the cents that rounding has left.
  const before = order.items.reduce((all, { itemId, price }) => all + unitsOf(earlier.items, itemId) * price.amount, 0);
  return paidFor(before + sum, order.amount.amount, payment) - paidFor(before, order.amount.amount, payment);
}

/** What the buyer has paid for shipping: all that was not paid for items. So the shares add up in any sequence of refunds. */
export function shippingShare({ order, payment, earlier }: RefundBasis): number | Refusal {
  const total = order.amount.amount;
  const fee = order.shipping?.amount ?? 0;
  if (fee === 0 || !payment) return refuseField('/shipping', 'shipping-not-charged');
  if (earlier.hasShipping) return refuse('INVALID_TRANSITION', 'shipping-refunded', { state: order.state });
  return paidFor(total, total, payment) - paidFor(total - fee, total, payment);
}

export const unitsOf = (items: readonly ItemQuantity[], itemId: string): number =>
  items.reduce((sum, item) => sum + (item.itemId === itemId ? item.quantity : 0), 0);
