import { moneyText, type ReleaseReason, type View } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { PaymentState } from '../../purchase/money/payment-states.js';
import type { Declared } from '../../purchase/order/buyer-withdrawal.js';
import type { OrderRow } from '../../purchase/order/order-row.js';

/** A payment of an order, with its refunds. Amounts in minor units of the order's currency. */
export interface PaymentFacts {
  provider: string;
  state: PaymentState;
  /** Whether the order is paid with it. */
  pays: boolean;
  createdAt: Date;
  updatedAt: Date;
  refunds: RefundFacts[];
}

interface RefundFacts {
  amount: number;
  reason: string;
  state: 'WAITING' | 'DONE';
  isPart: boolean;
  createdAt: Date;
  updatedAt: Date;
  /** When the buyer's bank sent the money back. */
  failedAt: Date | null;
  /** The staff who returned the money in another way. */
  settledBy: string | null;
  isChargeback: boolean;
  /** What the bank gave back by reversing a chargeback. It's no longer part of `amount`. */
  reinstated: number;
}

const ends: Record<ReleaseReason, string> = {
  'payment-timeout': 'it was not paid in time',
  'payment-declined': 'the payment was declined',
  'cancelled-by-buyer': 'the buyer has cancelled it',
  'out-of-inventory': 'fewer units existed than the sale had offered',
  'order-rejected': 'too few units were left, or a limit was reached',
  'sale-withdrawn': 'the merchant has withdrawn the sale',
};

/** How a payment ended without money. The other states are told with the order or its refunds. */
const unpaid: Partial<Record<PaymentState, string>> = {
  DECLINED: 'was declined',
  EXPIRED: 'was not finished in time',
  CLOSED: 'was closed, without money',
};

/** What happened to an order, in words, oldest first. */
export function orderTimeline(
  order: OrderRow,
  titleOf: (itemId: string) => string,
  payments: readonly PaymentFacts[],
  withdrawals: readonly Declared[],
): View.TimelineEvent[] {
  const { saleId, rid: orderId, currency, amount, state, payBy, paidAt } = order;
  const money = (minor: number): string => moneyText({ amount: minor, currency });
  const goods = (items: OrderRow['items']): string =>
    items.map(({ itemId, quantity }) => `${quantity} x ${titleOf(itemId)}`).join(', ');
  const isChargedBack =
    order.cause === 'refunded-at-provider' &&
    payments.some(({ refunds }) => refunds.some(({ isChargeback, isPart }) => isChargeback && !isPart));
  const timeline: [at: Date | null, text: string][] = [
    [order.reservedAt, `reserved ${goods(order.items)}`],
    [payBy && order.createdAt, `got the order of ${money(amount)}, to be paid by ${payBy && isoTime(payBy.getTime())}`],
    ...payments.flatMap((payment) => paymentTimeline(payment, money)),
    [paidAt, `the order was paid with ${money(amount)}`],
    [state === 'FULFILLED' ? order.updatedAt : null, 'the order was handed over'],
    ...withdrawals.flatMap(
      ({ number, items, reason: given, declaredAtMs, answeredAtMs, refundedAtMs }): [Date | null, string][] => [
        [new Date(declaredAtMs), `withdrew from the purchase of ${goods(items)}${given === null ? '' : `: ${given}`}`],
        [answeredAtMs === null ? null : new Date(answeredAtMs), 'staff marked the withdrawal as answered'],
        [refundedAtMs === null ? null : new Date(refundedAtMs), `withdrawal ${number} was settled`],
      ],
    ),
    [state === 'CLOSING' || state === 'REFUNDING' ? order.closingSince : null, `the order began to end: ${why(order)}`],
    [
      state === 'CLOSED' ? order.updatedAt : null,
      `the order ended: ${isChargedBack ? 'its payment was charged back' : why(order)}`,
    ],
  ];
  return timeline
    .flatMap(([at, text]) => (at ? [{ at: isoTime(at.getTime()), saleId, orderId, text }] : []))
    .sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0));
}

function why({ reason, cause, paidAt, amount, maxTotal, currency }: OrderRow): string {
  if (maxTotal !== null)
    return `it would have cost ${moneyText({ amount, currency })}, but the buyer had accepted ${moneyText({ amount: maxTotal, currency })}`;
  if (cause === 'product-pulled') return 'one of its products was pulled from the sale';
  if (cause === 'buyer-excluded') return 'the merchant has excluded the buyer from the sale';
  // Buyers cannot cancel a paid order, so its money was returned by staff or at the provider.
  return reason === 'cancelled-by-buyer' && paidAt ? 'its money was refunded' : ends[reason ?? 'order-rejected'];
}

function paymentTimeline(
  { provider, state, pays, createdAt, updatedAt, refunds }: PaymentFacts,
  money: (minor: number) => string,
): [Date | null, string][] {
  const end = unpaid[state];
  const isExtra = !pays && (state === 'CAPTURED' || state === 'REFUNDED');
  return [
    [createdAt, `began to pay with ${provider}`],
    [end ? updatedAt : null, `the payment with ${provider} ${end}`],
    [isExtra ? updatedAt : null, `the payment with ${provider} came too late or twice`],
    ...refunds.flatMap((refund) => refundTimeline(refund, provider, money)),
  ];
}

function refundTimeline(
  { amount, reason, isPart, reinstated, ...refund }: RefundFacts,
  provider: string,
  money: (minor: number) => string,
): [Date | null, string][] {
  if (refund.isChargeback)
    return [
      [refund.createdAt, `the buyer's bank charged back ${money(amount + reinstated)}`],
      [reinstated > 0 ? refund.updatedAt : null, `the bank reversed ${money(reinstated)} of the chargeback`],
    ];
  return [
    [refund.createdAt, `a refund of ${money(amount)} began${isPart ? `: ${reason}` : ''}`],
    [refund.failedAt, `the buyer's bank sent ${money(amount)} back`],
    [
      refund.state === 'DONE' ? refund.updatedAt : null,
      refund.settledBy ? `staff returned ${money(amount)} in another way` : `${provider} returned ${money(amount)}`,
    ],
  ];
}
