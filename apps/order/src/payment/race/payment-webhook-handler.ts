import type { ProviderWebhook, ProviderPayment } from '@floodgate/payment-providers';
import {
  Batcher,
  Batchers,
  createLogger,
  Database,
  pauseBetweenBatchesMs,
  type BatcherOptions,
  type LaneKey,
} from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { PaymentStore } from '../money-records/payment.store.js';
import { LaneWebhookHandler, type WebhookOutcome, type PaymentWebhook } from './lane-webhook-handler.js';
import { OrderlessPayments } from './orderless-payments.js';
import { PaymentEventStore } from './payment-event.store.js';
import { earlyOutcomes, type EarlyOutcome } from './payment-race.js';

/**
 * The lane is locked while its webhooks are handled, so a second transaction would only wait. In a rush, webhooks that
 * come within 50 ms share one, on a busy machine within 200 ms.
 */
export const togetherInLane: BatcherOptions = {
  sizeMax: 256,
  batchesInFlightMax: 1,
  gathers: true,
  paceMs: (tookMs) => pauseBetweenBatchesMs(50, tookMs),
};
/** Less than half of the pool. A sale with many lanes would otherwise take all connections, for a few webhooks each. */
const fewLanesOfSale: BatcherOptions = { sizeMax: 1, batchesInFlightMax: 4 };
const togetherFound: BatcherOptions = { sizeMax: 256, batchesInFlightMax: 2, gathers: true, paceMs: () => 25 };
const isAlarming = (outcome: WebhookOutcome): boolean =>
  outcome === 'report' || (outcome in earlyOutcomes && earlyOutcomes[outcome as EarlyOutcome].action === 'report');

/** Applies what providers report, each event once. Webhooks of a lane that is busy are collected and handled together. */
@Injectable()
export class PaymentWebhookHandler {
  private readonly log = createLogger('payment');
  private readonly finder = new Batcher((paymentIds: string[]) => this.payments.findAll(paymentIds), togetherFound);
  private readonly lanes = new Batchers<LaneKey, PaymentWebhook, WebhookOutcome>(
    ([saleId, lane], all) => this.sales.request([saleId], () => this.laneHandler.handle(saleId, lane, all)),
    togetherInLane,
  );
  private readonly sales = new Batchers<[saleId: string], () => Promise<WebhookOutcome[]>, WebhookOutcome[]>(
    (_sale, transactions) => Promise.all(transactions.map((run) => run())),
    fewLanesOfSale,
  );

  constructor(
    private readonly database: Database,
    private readonly laneHandler: LaneWebhookHandler,
    private readonly events: PaymentEventStore,
    private readonly orderless: OrderlessPayments,
    private readonly payments: PaymentStore,
  ) {}

  /**
   * Resolves with the outcome after the commit, also if the webhook is refused. Throws only if the database is
   * unavailable, or because of a bug.
   */
  async handle(provider: string, notice: ProviderWebhook): Promise<WebhookOutcome> {
    const payment = await this.finder.request(notice.paymentId);
    const outcome =
      payment?.provider === provider
        ? await this.lanes.request([payment.saleId, payment.lane], { provider, notice, payment })
        : await this.noteUnknown(provider, notice);
    const { id, type, paymentId } = notice;
    this.log[isAlarming(outcome) ? 'warn' : 'debug'](
      { provider, notice: id, type, paymentId, outcome },
      'a payment notice was handled',
    );
    return outcome;
  }

  /**
   * Like {@link handle}, for a payment that we read at the provider. Reading the payment again yields the same event
   * id, unless `occasion` differs.
   */
  async handleResponse(provider: string, payment: ProviderPayment, occasion = ''): Promise<WebhookOutcome> {
    const outcome = await this.handle(provider, webhookOf(payment, payment.state, `${payment.paymentId}${occasion}`));
    if (payment.state === 'captured' && (payment.returned ?? 0) > 0)
      await this.handleRefund(provider, payment, `${payment.paymentId}${occasion}`);
    return outcome;
  }

  /** As {@link handleResponse}, for a payment of which the provider has made the refund `refundId`. */
  async handleRefund(provider: string, payment: ProviderPayment, refundId: string): Promise<WebhookOutcome> {
    const { returned = 0, amount } = payment;
    if (payment.state !== 'captured' || returned === 0)
      return this.handle(provider, webhookOf(payment, payment.state, refundId));
    // Another refund may have been made since the last response, so the total belongs to the event's id.
    const notice = webhookOf(payment, 'partly-refunded', `${refundId}.${returned}`);
    return this.handle(provider, { ...notice, amount: { ...amount, amount: returned }, refundId });
  }

  private async noteUnknown(provider: string, notice: ProviderWebhook): Promise<WebhookOutcome> {
    const outcome = await this.orderless.settle(provider, notice);
    return this.database.transaction(async (tx) => {
      const { fresh, altered } = await this.events.receive(tx, [{ provider, notice }]);
      const [received] = fresh;
      if (!received) return altered.length > 0 ? 'altered' : 'repeated';
      await this.events.noteOutcomes(tx, new Map([[received, outcome]]));
      return outcome;
    });
  }
}

const webhookOf = (
  { paymentId, orderId, amount, chargedBack }: ProviderPayment,
  event: string,
  occasion: string,
): ProviderWebhook => ({
  id: `asked.${event}.${occasion}`,
  type: `payment.${event}`,
  paymentId,
  orderId,
  amount,
  occurredAt: new Date().toISOString(),
  ...(chargedBack && { chargedBack }),
});
