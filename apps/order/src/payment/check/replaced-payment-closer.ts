import { Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { paymentOrderOf, type PaymentRow } from '../money-records/payment.store.js';
import { closeReplacedJob, ReplacedPaymentStore } from '../money-records/replaced-payment.store.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';

/**
 * Closes replaced payments at their providers, so that the buyer cannot pay twice. The order does not wait for this. If
 * such a payment is captured nevertheless, payment-race.ts decides what happens to the money.
 */
@Injectable()
export class ReplacedPaymentCloser {
  constructor(
    private readonly replaced: ReplacedPaymentStore,
    private readonly providers: PaymentProviders,
    private readonly webhooks: PaymentWebhookHandler,
  ) {}

  @Job({ name: closeReplacedJob, everyMs: 1_000, watches: ['replaced_payment'] })
  async run(stopping: AbortSignal): Promise<void> {
    await this.replaced.waiting.drain((payment) => this.close(payment), stopping);
  }

  private async close(payment: PaymentRow): Promise<void> {
    const found = await this.providers.of(payment).close(paymentOrderOf(payment));
    if (found.state === 'open') throw new Error('the provider leaves the payment open');
    if (found.state === 'captured' || found.state === 'refunded')
      await this.webhooks.handleResponse(payment.provider, found);
    await this.replaced.done(payment.paymentId);
  }
}
