import type { ProviderReading } from '@floodgate/contracts';
import { PaymentRefusedError, textForOperators } from '@floodgate/payment-providers';
import { Tally } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

export interface Checkout {
  provider: string;
  paymentId: string;
  saleId: string;
  accountId: string;
  amount: number;
  currency: string;
}

type Tallies = Record<keyof ProviderReading['outcomes'], Tally>;

/** Counts, for the health verdict, whether buyers reach each provider's checkout and whether its webhooks confirm their payments. */
@Injectable()
export class PaymentOutcomes {
  private readonly tallies = new Map<string, Tallies>();
  /** The range of amounts for which checkouts have opened, by provider and currency. */
  private readonly accepted = new Map<string, { least: number; most: number }>();

  noteOpened({ provider, currency, amount }: Checkout): void {
    const key = `${provider} ${currency}`;
    const { least = amount, most = amount } = this.accepted.get(key) ?? {};
    this.accepted.set(key, { least: Math.min(least, amount), most: Math.max(most, amount) });
    this.of(provider).checkouts.served();
  }

  /** A refusal may be down to the sale's price, so it counts only if the provider is known to take such an amount. */
  noteFailed({ provider, currency, amount, accountId, saleId }: Checkout, error: Error): void {
    const range = this.accepted.get(`${provider} ${currency}`);
    if (error instanceof PaymentRefusedError && !(range && amount >= range.least && amount <= range.most)) return;
    this.of(provider).checkouts.failed({ buyer: accountId, saleId, error: textForOperators(error) });
  }

  /** A webhook has reported a captured payment. */
  noteWebhook(provider: string): void {
    this.of(provider).polls.served();
    this.of(provider).returns.served();
  }

  /** We had to ask the provider to learn that this order was paid. */
  noteFoundBy(way: 'polls' | 'returns', provider: string, rid: string): void {
    this.of(provider)[way].failed({ buyer: rid, error: 'payments are captured, but no webhook reports them' });
  }

  read(provider: string): ProviderReading['outcomes'] {
    const { checkouts, polls, returns } = this.of(provider);
    return { checkouts: checkouts.read(), polls: polls.read(), returns: returns.read() };
  }

  private of(provider: string): Tallies {
    if (!this.tallies.has(provider))
      this.tallies.set(provider, { checkouts: new Tally(), polls: new Tally(), returns: new Tally() });
    return this.tallies.get(provider)!;
  }
}
