import type { OrderFacts } from '@floodgate/client';
import type { SaleFacts } from '../sale/sale.store.js';
import type { MailKind, OrderUpdate } from './mail-texts.js';

/** What an event says about its order, for `describeOrder`. A mail speaks of its event, so it leaves out the facts of other events. */
export function factsOf(kind: MailKind, order: OrderUpdate, sale: SaleFacts | undefined): OrderFacts {
  const { reason, cause, payByMs, parcel, refunded, paidBack, handedOver, updatedAtMs } = order;
  const amount = { amount: order.amount, currency: order.currency };
  const refund = { amount, madeAt: null, arrivesBy: null };
  const paid = { state: 'PAID', reason: null, amount } as const;
  const delivery = {
    atPickup: sale?.isPickup ?? false,
    payBy: payByMs === null ? null : new Date(payByMs).toISOString(),
    notes: order.items.map(({ itemId }) => sale?.goods?.find((one) => one.itemId === itemId)?.deliveryNote),
  };
  switch (kind) {
    case 'created':
    case 'payment-due':
    case 'extended':
      return { ...paid, ...delivery, state: 'ORDERED' };
    case 'paid':
      // An order that costs money is paid at the counter, where the buyer collects it.
      return delivery.atPickup && order.amount > 0 ? paid : { ...paid, ...delivery };
    case 'fulfilled':
      return handedOver
        ? { ...paid, state: 'FULFILLED', handedOverAt: new Date(updatedAtMs).toISOString() }
        : { ...paid, state: 'FULFILLED', lines: [{ kind: 'voucher', owed: 1 }] };
    case 'address-missing':
      return { ...paid, lacksRecipient: true };
    case 'shipped':
    case 'delivered':
      return { ...paid, parcels: [{ carrier: null, trackingNumber: null, ...parcel, state: kind }] };
    case 'part-refunded':
      // An order that has ended gets another refund only after its chargeback was reversed.
      if (order.state === 'RELEASED') return { state: 'RELEASED', reason: null, refund };
      return { ...paid, refund: { ...refund, isPart: true } };
    case 'closed':
      return {
        state: 'RELEASED',
        reason: paidBack && !(order.amount === 0 && cause === reason) ? null : reason,
        ...(cause && { cause }),
        ...(order.amount > 0 && (refunded || paidBack) && !isOnlyChargedBack(order) && { refund }),
      };
    default:
      return paid;
  }
}

/** What goes back to the buyer when an order ends, without earlier refunds and chargebacks. */
export const finalRefundOf = ({ amount, taken = amount, returnedBefore = 0, chargedBack = 0 }: OrderUpdate): number =>
  taken - returnedBefore - chargedBack;

const isOnlyChargedBack = (order: OrderUpdate): boolean => order.chargedBack !== undefined && finalRefundOf(order) <= 0;
