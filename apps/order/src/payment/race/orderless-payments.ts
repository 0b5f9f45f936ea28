import type { ProviderNotice } from '@floodgate/payment-providers';
import { Injectable } from '@nestjs/common';
import { TestPayments } from '../test-payment/test-payments.js';
import { PurgedPayments } from './purged-payments.js';

/** Handles notices about payments that no order has: those of purged sales, test payments, and unknown ones. */
@Injectable()
export class OrderlessPayments {
  constructor(
    private readonly purged: PurgedPayments,
    private readonly tests: TestPayments,
  ) {}

  /** @throws InfrastructureError if the provider must repeat the notice */
  async settle(provider: string, notice: ProviderNotice): Promise<'refund' | 'old-news' | 'unknown-payment'> {
    return (
      (await this.purged.settle(provider, notice)) ?? (await this.tests.handle(provider, notice)) ?? 'unknown-payment'
    );
  }
}
