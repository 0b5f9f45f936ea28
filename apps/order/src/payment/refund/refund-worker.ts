import {
  moneyOf,
  ProviderBusyError,
  providerRefundId,
  RefundElsewhereError,
  RefundFailedError,
  StripeRefusal,
  WalletRefusal,
} from '@floodgate/payment-providers';
import { crashPoint, errorText, inTurn, Job, Jobs, metrics, tracedForOrders, type ForEach } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Gauge } from '@prometheus-io/client';
import { RefundStore, type WaitingRefund } from '../money-records/refund.store.js';
import { RequestRefund } from '../money-records/request-refund.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';
import { RefundingOrders } from './refunding-orders.js';

const failedGauge = new Gauge({
  name: 'floodgate_refunds_failed',
  help: "Refunds that the provider refused, or that the buyer's bank sent back. They wait for staff.",
  registers: [metrics],
});

/** The retries of a refund reach this number after about an hour. A merchant has that long to add money to an empty account. */
export const refusalsMax = 60;
/** The refunds under way use this many seconds of a provider's calls. That keeps it busy, and a call waits two seconds at most for its turn. */
const underWaySeconds = 1.5;

/** Tries each refund until the provider confirms it. Then the order is closed. A refund that the provider keeps refusing goes to staff. */
@Injectable()
export class RefundWorker {
  constructor(
    private readonly refunds: RefundStore,
    private readonly providers: PaymentProviders,
    private readonly webhooks: PaymentWebhookHandler,
    private readonly orders: RefundingOrders,
    private readonly requests: RequestRefund,
    private readonly jobs: Jobs,
  ) {}

  /** Each provider has a task of its own, so that one that is slow or down does not delay the others. */
  @Job({ name: 'refund', everyMs: 500, watches: ['refund', 'orders'] })
  async run(stopping: AbortSignal = new AbortController().signal, forEach: ForEach = inTurn): Promise<void> {
    if (await this.orders.review()) this.jobs.wake('refund');
    await forEach(await this.refunds.providers(), String, (provider) => this.drain(provider, stopping));
    await this.refunds.waiting.backlog.measure();
    failedGauge.set(await this.refunds.failed());
  }

  private drain(name: string, stopping: AbortSignal): Promise<void> {
    const atOnceMax = Math.ceil(underWaySeconds * (this.providers.find(name)?.callsPerSecond ?? Infinity));
    const work = (refund: WaitingRefund): Promise<void> =>
      tracedForOrders(
        () => [refund.rid],
        'refund-payment',
        () => this.giveBack(refund),
      );
    return this.refunds.waiting.drain(work, stopping, { name, atOnceMax });
  }

  private async giveBack(refund: WaitingRefund): Promise<void> {
    // The provider would refuse, and staff would then be asked to return money that the buyer may already have.
    if (refund.isDisputed) return this.refunds.waiting.putOff(refund, 60, 'waiting for a dispute to be decided');
    const { paymentId, provider, amount, currency } = refund;
    const refundId = providerRefundId(refund);
    try {
      crashPoint('refund.before-provider');
      const found = await this.providers
        .of({ provider })
        .refund(paymentId, refundId, amount === null ? undefined : { amount, currency });
      crashPoint('refund.after-provider');
      await this.webhooks.handleRefund(provider, found, refundId);
      crashPoint('refund.after-commit');
      if (moneyOf(found).refunded === 0 && found.amount.amount > 0)
        throw new Error(`the provider says that it is ${found.state}`);
    } catch (error) {
      if (error instanceof RefundElsewhereError) return this.requests.leaveToShop(refund, error.message);
      if (error instanceof RefundFailedError) return this.refunds.leaveToStaff(refund, error.message);
      const isRefused = error instanceof WalletRefusal || error instanceof StripeRefusal;
      if (isRefused && (await this.refunds.countRefusal(refund, refusalsMax)))
        return this.refunds.leaveRefusedToStaff(refund, `refused ${refusalsMax} times: ${error.message}`);
      if (!(error instanceof ProviderBusyError)) throw error;
      await this.refunds.waiting.putOff(refund, Math.ceil(error.retryAfterMs / 1_000), errorText(error));
    }
  }
}
