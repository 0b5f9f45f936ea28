import type { ProviderWebhook } from '@floodgate/payment-providers';
import { Injectable } from '@nestjs/common';
import { TestPayments } from '../test-payment/test-payments.js';
import { PurgedPayments } from './purged-payments.js';

/** Handles webhooks about payments that no order has: those of purged sales, test payments, and unknown ones. */
@Injectable()
export class OrderlessPayments {
  constructor(
    private readonly purged: PurgedPayments,
    private readonly tests: TestPayments,
  ) {}

  /** @throws InfrastructureError if the provider must repeat the webhook */
  async settle(provider: string, webhook: ProviderWebhook): Promise<'refund' | 'old-news' | 'unknown-payment'> {
    return (
      (await this.purged.settle(provider, webhook)) ?? (await this.tests.handle(provider, webhook)) ?? 'unknown-payment'
    );
  }
}
