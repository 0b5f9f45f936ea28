import type { SettlementDifferenceKind } from '@floodgate/contracts';
import type { MovedMoney } from '@floodgate/payment-providers';
import type { PaymentState } from '../../purchase/money/payment-states.js';
import { isSold, type OrderState } from '../../purchase/order/order-transitions.js';

/** One payment in our own rows. `amount` in minor units of `currency`. */
export interface OurPayment {
  paymentId: string;
  /** The order id that the provider has. */
  orderId: string;
  amount: number;
  currency: string;
  state: PaymentState;
  pays: boolean;
  orderState: OrderState;
  /** Staff have refunded all money by item, and the order goes on with its other units. */
  isRefundedByItem?: boolean;
  /** What the provider has refunded, what it still has to refund, and what staff gave back in another way. */
  made: number;
  owed: number;
  outside: number;
  /** What the bank gave back by reversing chargebacks. The merchant keeps it even if the order has ended. */
  reinstated?: number;
}

const tookMoney = (state: PaymentState): boolean => state === 'CAPTURED' || state === 'REFUNDED';

/** The differences between our payment and the provider's; null where one side has no such payment. */
export function differencesOf(ours: OurPayment | null, theirs: MovedMoney | null): SettlementDifferenceKind[] {
  if (!ours) return theirs && theirs.captured + theirs.refunded > 0 ? ['not-here'] : [];
  if (!theirs) return tookMoney(ours.state) ? ['not-there'] : [];
  if (theirs.orderId !== ours.orderId) return ['other-order'];
  const found: SettlementDifferenceKind[] = [];
  if (theirs.captured > 0 !== tookMoney(ours.state)) found.push('state');
  if (theirs.captured > 0 && (theirs.captured !== ours.amount || theirs.currency !== ours.currency))
    found.push('amount');
  found.push(...refundDifferences(ours, theirs));
  const standing = ours.pays && isSold(ours.orderState);
  const given = Math.max(theirs.refunded, ours.made + ours.owed) + ours.outside;
  if (theirs.captured > given + (ours.reinstated ?? 0) && !standing) found.push('no-order');
  const isPaid = ours.pays && (ours.orderState === 'PAID' || ours.orderState === 'FULFILLED');
  if (theirs.refunded > 0 && theirs.refunded >= theirs.captured && isPaid && !ours.isRefundedByItem)
    found.push('paid-and-refunded');
  return found;
}

/** Each refund must be in the records of both sides, once. */
function refundDifferences(
  { state, made, owed, outside }: OurPayment,
  { captured, refunded }: MovedMoney,
): SettlementDifferenceKind[] {
  if (refunded > captured || (outside > 0 && refunded + outside > captured)) return ['refund-double'];
  if (captured === 0) return [];
  if (refunded !== made + owed) return [refunded > made + owed ? 'refund-unasked' : 'refund-missing'];
  // Staff may have returned a part in another way, so the provider has not returned everything.
  return owed > 0 || (refunded + outside === captured) !== (state === 'REFUNDED') ? ['state'] : [];
}
