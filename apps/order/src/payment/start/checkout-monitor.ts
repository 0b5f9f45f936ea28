import type { Backlog } from '@floodgate/contracts';
import {
  PaymentRefusedError,
  ProviderBusyError,
  ProviderUnavailableError,
  textForOperators,
  type PaymentProvider,
} from '@floodgate/payment-providers';
import { counter, createLogger, errorText, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { ProviderCheckStore } from '../preflight/provider-check.store.js';
import { PaymentOutcomes, type Checkout } from '../provider/payment-outcomes.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { ProviderOutages } from '../provider/provider-outages.js';

const outcomes = ['opened', 'refused', 'unavailable', 'trial-refused'] as const;
export const checkouts = counter(
  'floodgate_checkouts_total',
  'Attempts to open a checkout at a payment provider, by outcome (opened, refused, unavailable, trial-refused).',
  'provider',
  'outcome',
);

/**
 * Tells operators when buyers can't reach a provider's checkout. One failure may be down to that payment, so a trial checkout
 * follows to find out whether the account is at fault.
 */
@Injectable()
export class CheckoutMonitor {
  private readonly log = createLogger('start-payment');
  private readonly dueForTrial = new Set<PaymentProvider>();
  private readonly underWay = new Set<{ provider: PaymentProvider; sinceMs: number }>();
  private readonly openedAtMs = new Map<PaymentProvider, number>();

  constructor(
    providers: PaymentProviders,
    private readonly checks: ProviderCheckStore,
    private readonly outages: ProviderOutages,
    private readonly tallies: PaymentOutcomes,
  ) {
    // Start at 0: increase() misses a first sample of 1.
    for (const provider of providers.choices) for (const outcome of outcomes) checkouts.inc({ provider, outcome }, 0);
  }

  /**
   * Records how opening a buyer's checkout ends, and passes on its result or error.
   * @param isCheckout false for a result that only prepares the checkout, and so says nothing about the provider
   */
  async watch<T>(
    provider: PaymentProvider,
    checkout: Checkout,
    opening: Promise<T>,
    isCheckout: (result: T) => boolean = () => true,
  ): Promise<T> {
    const call = { provider, sinceMs: performance.now() };
    this.underWay.add(call);
    try {
      const result = await opening;
      if (!isCheckout(result)) return result;
      checkouts.inc({ provider: provider.name, outcome: 'opened' });
      this.outages.noteCheckout(provider, 'opened');
      this.tallies.noteOpened(checkout);
      this.openedAtMs.set(provider, performance.now());
      if (provider.refusesInBrowser) this.dueForTrial.add(provider);
      return result;
    } catch (error) {
      if (error instanceof ProviderUnavailableError && !(error instanceof ProviderBusyError)) {
        this.report(
          provider,
          error instanceof PaymentRefusedError ? 'refused' : 'unavailable',
          error,
          checkout.paymentId,
        );
        this.tallies.noteFailed(checkout, error);
        this.outages.noteCheckout(provider, 'failed');
        if (provider.credentialsHash !== null) this.dueForTrial.add(provider);
      }
      throw error;
    } finally {
      this.underWay.delete(call);
    }
  }

  /** The checkouts that are being opened right now. */
  backlogOf(provider: PaymentProvider): Backlog {
    const calls = [...this.underWay].filter((call) => call.provider === provider);
    return { count: calls.length, ageSeconds: calls[0] ? (performance.now() - calls[0].sinceMs) / 1_000 : 0 };
  }

  /** When a checkout last proved that the provider is reachable. One that only the buyer's browser opens proves nothing. */
  reachedAtMs(provider: PaymentProvider): number {
    return (provider.refusesInBrowser ? undefined : this.openedAtMs.get(provider)) ?? -Infinity;
  }

  /** A refused trial fails the provider's check, so preflight warns until an operator runs it again. */
  @Job({ name: 'trial-checkout', everyMs: 60_000 })
  async run(): Promise<void> {
    const due = [...this.dueForTrial];
    this.dueForTrial.clear();
    await Promise.all(due.map((provider) => this.trial(provider)));
  }

  private async trial(provider: PaymentProvider): Promise<void> {
    try {
      for (const device of provider.trialDevices) await provider.tryCheckout(device);
    } catch (error) {
      if (!(error instanceof ProviderUnavailableError)) throw error;
      if (error instanceof PaymentRefusedError) {
        this.report(provider, 'trial-refused', error);
        this.outages.noteFailure(provider);
        await this.checks.failCheckout(provider);
      } else {
        this.log.info({ provider: provider.name, problem: errorText(error) }, 'a trial checkout was inconclusive');
      }
    }
  }

  private report(
    { name: provider }: PaymentProvider,
    outcome: (typeof outcomes)[number],
    error: Error,
    paymentId?: string,
  ): void {
    checkouts.inc({ provider, outcome });
    this.log.warn({ provider, paymentId, outcome, problem: textForOperators(error) }, 'a payment could not be opened');
  }
}
