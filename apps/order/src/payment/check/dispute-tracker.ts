import { randomUUID } from 'node:crypto';
import type { PaymentProvider, ProviderPayment } from '@floodgate/payment-providers';
import { createLogger, Database, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import { Chargebacks } from '../money-records/chargebacks.js';
import { DisputeStore } from '../money-records/dispute.store.js';
import { PaymentStore } from '../money-records/payment.store.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';

/** Banks decide most disputes within this time. The daily reconciliation covers older ones. */
const polledMs = 120 * 86_400_000;
/**
 * Stripe allows a quiet account 10,000 reads a month, and this takes about 3,000 however many instances run. It's just under three runs of
 * the job, so that timer jitter doesn't skip a fourth.
 */
const pollIntervalSeconds = 890;

/** Keeps disputes up to date. Webhooks, the poll and reconciliation only say which payment to read, so their order doesn't matter. */
@Injectable()
export class DisputeTracker {
  private readonly log = createLogger('dispute');

  constructor(
    private readonly database: Database,
    private readonly disputes: DisputeStore,
    private readonly chargebacks: Chargebacks,
    private readonly payments: PaymentStore,
    private readonly providers: PaymentProviders,
    private readonly webhooks: PaymentWebhookHandler,
    private readonly orders: OrderStore,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /** Reads a payment's dispute at the provider and applies it. False: no order has this payment. Throws ProviderUnavailableError. */
  async refresh(provider: PaymentProvider, paymentId: string): Promise<boolean> {
    const [payment] = await this.payments.findAll([paymentId]);
    if (payment?.provider !== provider.name) return false;
    const readAt = await this.disputes.now();
    const dispute = await provider.dispute(paymentId);
    if (dispute === null) return true;
    // Lost money is recorded first, so the order ends before its hold does, and the next poll repeats an interrupted refresh.
    const found = await provider.read(paymentId);
    await this.noteReturned(provider, found);
    const { saleId, lane, rid } = payment;
    const wasReversed = await this.database.transaction(async (tx) => {
      await lockStock(tx, saleId, new Map([[lane, []]]));
      const reading = await this.disputes.put(tx, paymentId, dispute, readAt);
      if (reading === 'overtaken') return false;
      if (found) await this.chargebacks.adopt(tx, paymentId, (found.returned ?? 0) - (found.chargedBack ?? 0), readAt);
      // While a lost dispute is under appeal, the bank still has the money.
      const isReversed =
        dispute.state !== 'open' && (await this.chargebacks.reverse(tx, paymentId, dispute.lostAmount, readAt));
      if (reading === 'changed' || isReversed) {
        await this.announcer.changed(tx, await this.orders.read(tx, saleId, [rid]));
        this.log.info({ provider: provider.name, paymentId, ...dispute, isReversed }, 'a dispute has changed');
      }
      return isReversed;
    });
    // Until now, the chargeback hid any refund that staff made in the dashboard after the reversal.
    if (wasReversed) await this.noteReturned(provider, found);
    return true;
  }

  /** The payments that need a refresh, among those disputed since then. Throws ProviderUnavailableError. */
  async outdated(provider: PaymentProvider, sinceMs = 0): Promise<string[]> {
    return this.disputes.differing(provider.name, await provider.disputes(sinceMs));
  }

  /** Covers lost webhooks, and endpoints that only subscribe to closed disputes. */
  @Job({ name: 'dispute-poll', everyMs: 300_000 })
  async poll(stopping: AbortSignal): Promise<void> {
    for (const provider of this.providers.all) {
      if (!(await this.disputes.claimPoll(provider.name, pollIntervalSeconds))) continue;
      for (const paymentId of await this.outdated(provider, Date.now() - polledMs)) {
        if (stopping.aborted) return;
        await this.refresh(provider, paymentId);
      }
    }
  }

  /** Each reading is a new event, because a reversal lets a payment reach the same total twice. */
  private async noteReturned(provider: PaymentProvider, found: ProviderPayment | null): Promise<void> {
    if (found?.returned) await this.webhooks.handleResponse(provider.name, found, `.dispute.${randomUUID()}`);
  }
}
