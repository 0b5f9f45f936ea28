import { moneyOf, ProviderUnavailableError, type MovedMoney } from '@floodgate/payment-providers';
import { createLogger, errorText } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { PaymentStore } from '../money-records/payment.store.js';
import { PaymentProviders } from './payment-providers.js';

/** One payment in a provider's own records; amounts in minor units. */
export type StatementPayment = Omit<MovedMoney, 'currency'>;

/** Reads the providers' records of a sale, for the audit to compare with ours. */
@Injectable()
export class ProviderStatement {
  private readonly log = createLogger('payment-book');

  constructor(
    private readonly providers: PaymentProviders,
    private readonly rows: PaymentStore,
  ) {}

  /**
   * Reads the records of all configured providers, because a provider may have money for which we have no row. Also
   * reads every provider that our rows name; if one is not configured, the result is `unreachable`.
   */
  async payments(saleId: string): Promise<StatementPayment[] | 'unreachable'> {
    const found: StatementPayment[] = [];
    try {
      for (const provider of new Set([...this.providers.names, ...(await this.rows.providersOf(saleId))])) {
        for await (const payment of this.providers.of({ provider }).statement(`${saleId}.`)) {
          const { paymentId, orderId, captured, refunded } = moneyOf(payment);
          found.push({ paymentId, orderId, captured, refunded });
        }
      }
    } catch (error) {
      if (!(error instanceof ProviderUnavailableError)) throw error;
      this.log.warn({ problem: errorText(error) }, 'the records of a payment provider cannot be read');
      return 'unreachable';
    }
    return found;
  }
}
