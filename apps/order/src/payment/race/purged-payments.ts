import { ProviderUnavailableError, type ProviderWebhook } from '@floodgate/payment-providers';
import { createLogger, Database, errorText, InfrastructureError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { PaymentProviders } from '../provider/payment-providers.js';
import { eventOfType } from './payment-race.js';

/** Handles payments that are captured after the records of their sale were purged. */
@Injectable()
export class PurgedPayments {
  private readonly log = createLogger('payment');

  constructor(
    private readonly database: Database,
    private readonly providers: PaymentProviders,
  ) {}

  /**
   * Refunds late money at once. No row is left from which a job could retry the refund, so the webhook is accepted only
   * after the refund: until then the provider repeats it. Null: no such payment is known.
   * @throws InfrastructureError if the provider does not refund now
   */
  async settle(provider: string, { paymentId, type }: ProviderWebhook): Promise<'refund' | 'old-news' | null> {
    const known = await this.database.query({
      name: 'purged-payment-find',
      text: 'SELECT FROM purged_payment WHERE payment_id = $1 AND provider = $2',
      values: [paymentId, provider],
    });
    if (known.length === 0) return null;
    if (eventOfType(type) !== 'captured') return 'old-news';
    try {
      await this.providers.of({ provider }).refund(paymentId, `refund.${paymentId}`);
    } catch (error) {
      if (!(error instanceof ProviderUnavailableError)) throw error;
      throw new InfrastructureError(`a late payment of a purged sale is not refunded yet: ${errorText(error)}`);
    }
    this.log.warn({ provider, paymentId }, 'a late payment of a purged sale was refunded');
    return 'refund';
  }
}
