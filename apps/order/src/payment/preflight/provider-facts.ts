import type { StockCheck } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { PaymentProviders } from '../provider/payment-providers.js';
import { ProviderCheckStore } from './provider-check.store.js';

/** What the checks before a sale need to know about the payment providers. */
@Injectable()
export class ProviderFacts {
  constructor(
    private readonly providers: PaymentProviders,
    private readonly checks: ProviderCheckStore,
  ) {}

  /** Leaves out the providers that do not take the currency. */
  async forCurrency(currency: string): Promise<Pick<StockCheck, 'amounts' | 'providerChecks' | 'paymentRates'>> {
    const takers = this.providers.all.filter((provider) => provider.amounts(currency) !== null);
    return {
      amounts: takers.map((provider) => ({ provider: provider.name, ...provider.amounts(currency)! })),
      providerChecks: await this.checks.lastOf(takers),
      paymentRates: takers.flatMap(({ name, paymentsPerSecond }) =>
        paymentsPerSecond === null ? [] : [{ provider: name, perSecond: paymentsPerSecond }],
      ),
    };
  }
}
