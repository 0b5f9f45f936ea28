import { moneyText, type EndCause, type View } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { PaymentState } from '../../purchase/money/payment-states.js';
import type { Declared } from '../../purchase/order/buyer-withdrawal.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { causeOf } from '../../purchase/order/order-transitions.js';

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

const ends: Record<EndCause, string> = {
  'payment-timeout': 'it was not paid in time',
  'payment-declined': 'the payment was declined',
  'cancelled-by-buyer': 'the buyer has cancelled it',
  'out-of-inventory': 'fewer units existed than the sale had offered',
  'order-rejected': 'too few units were left, or a limit was reached',
  'sale-withdrawn': 'the merchant has withdrawn the sale',
  'cancelled-by-staff': 'staff cancelled it',
  'buyer-excluded': 'the merchant has excluded the buyer from the sale',
  'cancelled-by-partner': 'the sales partner cancelled it',
  'not-collected': 'it was not picked up in time',
  'price-changed': 'it would have cost more than the buyer had accepted',
  'processing-failed': 'it was stuck, and its dead letter was discarded',
  'units-missing': 'some units were missing at pickup',
  'product-pulled': 'one of its products was pulled from the sale',
  'codes-missing': 'no voucher code was left',
  'one-per-household': 'the sale allows one order per household',
  'refunded-by-staff': 'its money was refunded',
  'refunded-at-provider': 'its money was refunded',
  'refunded-by-shop': 'its money was refunded',
  'refunded-by-partner': 'its money was refunded',
  refunded: 'its money was refunded',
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
    [
      state === 'STUCK' ? order.createdAt : null,
      'the order is stuck until an operator replays or discards its dead letter',
    ],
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

function why(order: OrderRow): string {
  const { amount, maxTotal, currency } = order;
  if (maxTotal !== null)
    return `it would have cost ${moneyText({ amount, currency })}, but the buyer had accepted ${moneyText({ amount: maxTotal, currency })}`;
  // An order that is still closing has no final cause yet.
  const cause = causeOf(order) ?? order.cause ?? order.reason;
  return cause ? ends[cause] : 'no reason is recorded';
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
