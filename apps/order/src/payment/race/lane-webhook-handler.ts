import { crashPoint, Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import { NoteRefunds, type RefundUpdate } from '../money-records/note-refunds.js';
import {
  PaymentStore,
  type KnownPayment,
  type PaymentMove,
  type PaymentStanding,
} from '../money-records/payment.store.js';
import { outsideName } from '../provider/outside-provider.js';
import { PaymentEventStore, type ReceivedWebhook } from './payment-event.store.js';
import {
  eventOfType,
  nextPaymentState,
  paymentRace,
  raceStateOf,
  type EarlyOutcome,
  type OrderEvent,
  type PaymentEvent,
  type RaceAction,
} from './payment-race.js';
import { PaymentEffects, type Decision } from './payment-effects.js';

/** The outcome of a webhook: one that was found without reading the order, or an action of the table in payment-race.ts. */
export type WebhookOutcome = EarlyOutcome | RaceAction;

export interface PaymentWebhook extends ReceivedWebhook {
  payment: KnownPayment;
}

/** Applies the webhooks of one lane: events, payments, orders and stock change in one transaction. */
@Injectable()
export class LaneWebhookHandler {
  constructor(
    private readonly database: Database,
    private readonly payments: PaymentStore,
    private readonly events: PaymentEventStore,
    private readonly refunds: NoteRefunds,
    private readonly effects: PaymentEffects,
  ) {}

  /** Returns the outcomes in the order of the webhooks, after the commit. If it throws, nothing was changed. */
  async handle(saleId: string, lane: number, received: readonly PaymentWebhook[]): Promise<WebhookOutcome[]> {
    const result = await this.database.transaction(async (tx) => {
      // The lane's lock first, as everywhere. It also serializes the webhooks of one order.
      await lockStock(tx, saleId, new Map([[lane, []]]));
      const outcomes = new Map<PaymentWebhook, WebhookOutcome>();
      const { fresh, altered } = await this.events.receive(tx, received);
      for (const round of rounds(fresh)) await this.handleRound(tx, saleId, round, outcomes);
      await this.events.noteOutcomes(tx, outcomes);
      crashPoint('notice.before-commit');
      return received.map((one) => outcomes.get(one) ?? (altered.includes(one) ? 'altered' : 'repeated'));
    });
    crashPoint('notice.after-commit');
    return result;
  }

  /** At most one webhook per order, so that none changes the state by which another one of the round is decided. */
  private async handleRound(
    tx: Transaction,
    saleId: string,
    round: readonly PaymentWebhook[],
    outcomes: Map<PaymentWebhook, WebhookOutcome>,
  ): Promise<void> {
    const standings = await this.payments.standings(
      tx,
      round.map(({ payment }) => payment.paymentId),
    );
    const moves: PaymentMove[] = [];
    const decisions: Decision[] = [];
    const refunded: RefundUpdate[] = [];
    for (const received of round) {
      const { payment } = received;
      const { paymentId } = payment;
      const standing = standings.get(paymentId);
      if (!standing) throw new Error(`payment ${paymentId} has no order`);
      const event = eventFor(payment, received);
      if (typeof event !== 'object') {
        outcomes.set(received, await this.withoutOrder(tx, saleId, received, event));
        continue;
      }
      const next = nextPaymentState(standing.state, event.known);
      if (event.known === 'refunded') refunded.push(updateOf(received));
      if (next === null) {
        outcomes.set(received, 'old-news');
        continue;
      }
      const action =
        paymentRace[raceStateOf(standing.orderState, standing.orderReason)][orderEvent(event.known, standing)];
      outcomes.set(received, action);
      // An authorisation changes no state. Writing the old state again could overwrite the state that a start request
      // writes at the same time.
      if (next !== standing.state)
        moves.push({ paymentId, from: standing.state, to: next, pays: standing.pays || action === 'mark-paid' });
      decisions.push({ action, standing });
    }
    await this.payments.move(tx, moves);
    await this.refunds.whole(tx, refunded);
    await this.effects.apply(tx, saleId, decisions);
  }

  /** Applies a webhook that changes neither the payment nor its order. */
  private async withoutOrder(
    tx: Transaction,
    saleId: string,
    received: PaymentWebhook,
    outcome: EarlyOutcome,
  ): Promise<EarlyOutcome> {
    const unrequested = outcome === 'part-refunded' ? await this.refunds.part(tx, saleId, updateOf(received)) : [];
    for (const part of unrequested) await this.effects.applyUnrequestedPart(tx, saleId, part);
    if (outcome === 'refund-failed' && !(await this.refunds.failed(tx, updateOf(received)))) return 'old-news';
    return outcome;
  }
}

const updateOf = ({
  notice: { paymentId, occurredAt, amount, refundId, chargedBack = 0 },
}: ReceivedWebhook): RefundUpdate => ({
  paymentId,
  occurredAt,
  amount: amount.amount,
  refundId,
  chargedBack,
});

/** Events of refunds that leave the payment captured. */
const refundEvents = { 'payment.refund-failed': 'refund-failed', 'payment.partly-refunded': 'part-refunded' } as const;

/** The event that the webhook reports for this payment, or why it does not apply. */
function eventFor(payment: KnownPayment, { notice }: ReceivedWebhook): { known: PaymentEvent } | EarlyOutcome {
  const ofRefund = Object.hasOwn(refundEvents, notice.type)
    ? refundEvents[notice.type as keyof typeof refundEvents]
    : null;
  const known = eventOfType(notice.type);
  if (known === null && ofRefund === null) return 'unknown-type';
  if (notice.orderId !== (payment.openedFor ?? payment.rid)) return 'unknown-order';
  const { amount, currency } = notice.amount;
  // A shop may have taken more than the price. Its own book limits what it returns.
  const returnedMax = payment.provider === outsideName ? Infinity : payment.amount;
  // Several refunds may have given the money back, and one of them failed.
  const fits = ofRefund ? amount > 0 && amount <= returnedMax : amount === payment.amount;
  if (!fits || currency !== payment.currency) return 'wrong-amount';
  return ofRefund ?? { known: known! };
}

const orderEvent = (event: PaymentEvent, standing: PaymentStanding): OrderEvent =>
  event === 'refunded' && !standing.pays ? 'extra-refunded' : event;

/** Groups the webhooks into rounds without two webhooks of the same order. Keeps their order. */
function rounds(received: readonly PaymentWebhook[]): PaymentWebhook[][] {
  const result: PaymentWebhook[][] = [];
  const seen = new Map<string, number>();
  for (const one of received) {
    const round = seen.get(one.payment.rid) ?? 0;
    seen.set(one.payment.rid, round + 1);
    (result[round] ??= []).push(one);
  }
  return result;
}
