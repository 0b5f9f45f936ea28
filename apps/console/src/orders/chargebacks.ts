import type { Money } from '@floodgate/client';
import type { Order } from './order.js';

/** The chargebacks of the order's own payment, including reversed ones. */
export const chargebacksOf = ({ payments, refunds }: Order): Order['refunds'] =>
  payments.flatMap(({ id, pays }) => (pays ? refunds.filter((one) => one.chargeback && one.paymentId === id) : []));

/** What the buyer's bank has taken back and still has, in minor units. */
export const chargedBack = (order: Order): number =>
  chargebacksOf(order).reduce((sum, { amount }) => sum + amount.amount, 0);

/** Whether a lost dispute ended the order, even if the bank has reversed it since. */
export const hasEndedInChargeback = (order: Order): boolean =>
  order.state === 'RELEASED' && order.cause === 'refunded-at-provider' && chargebacksOf(order).length > 0;

/** The money of an ended order that the merchant has again because the bank reversed a chargeback. */
export const keptAfterReversal = (order: Order): Money | null =>
  order.state === 'RELEASED' && chargebacksOf(order).some(({ reversal }) => reversal) && order.money.kept.amount > 0
    ? order.money.kept
    : null;

/** A hold for a lost dispute needs a decision from staff, while other disputes wait for the bank. */
export const holdKindOf = <Hold extends string>(hold: Hold, { payments }: Order): Hold | 'lost' =>
  hold === 'dispute' && payments.some(({ pays, dispute }) => pays && dispute === 'lost') ? 'lost' : hold;
