import type { ProviderReading } from '@floodgate/contracts';
import { ProviderBusyError, ProviderUnavailableError, type PaymentProvider } from '@floodgate/payment-providers';
import { Jobs, measured, Rate } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { PaymentOutcomes } from '../provider/payment-outcomes.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { ProviderOutages } from '../provider/provider-outages.js';
import { CheckoutMonitor, checkouts } from './checkout-monitor.js';

/** Often enough to name a hanging provider within a minute, although the ping and the probe after it must both time out. */
const pingEveryMs = 20_000;
/** A ping has this long to complete before its provider's state is unknown. */
const graceMs = 10_000;
const waitForPingMs = 1_000;

/**
 * Reads the providers' health. During a sale it pings those that no buyer has reached lately, because silence doesn't show that a
 * provider works. A failed ping only prompts the probe of {@link ProviderOutages}, which alone declares an outage.
 */
@Injectable()
export class ProviderHealth {
  private readonly opened = new Rate();
  private readonly pongAtMs = new Map<PaymentProvider, number>();
  private readonly pinging = new Set<PaymentProvider>();

  constructor(
    private readonly providers: PaymentProviders,
    private readonly outages: ProviderOutages,
    private readonly monitor: CheckoutMonitor,
    private readonly outcomes: PaymentOutcomes,
    private readonly jobs: Jobs,
  ) {}

  checkoutsPerSecond(): Promise<number | null> {
    return this.opened.ofCounter(checkouts, { outcome: 'opened' });
  }

  read(isSelling: boolean): Promise<ProviderReading[]> {
    return Promise.all(
      this.providers.choices.map(async (name) => {
        const provider = this.providers.of({ provider: name });
        const downMs = this.outages.downMs(name);
        if (isSelling && downMs === null && this.silentMs(provider) >= pingEveryMs && !this.pinging.has(provider))
          await measured(this.ping(provider), waitForPingMs);
        return {
          name,
          downSeconds: downMs === null ? null : downMs / 1_000,
          isResponding: this.silentMs(provider) < pingEveryMs + graceMs,
          checkouts: this.monitor.backlogOf(provider),
          outcomes: this.outcomes.read(name),
        };
      }),
    );
  }

  private silentMs(provider: PaymentProvider): number {
    const heardAtMs = Math.max(this.pongAtMs.get(provider) ?? -Infinity, this.monitor.reachedAtMs(provider));
    return performance.now() - heardAtMs;
  }

  private async ping(provider: PaymentProvider): Promise<void> {
    this.pinging.add(provider);
    try {
      await provider.ping();
      this.pongAtMs.set(provider, performance.now());
    } catch (error) {
      if (!(error instanceof ProviderUnavailableError)) throw error;
      // A rate limit is no outage.
      if (error instanceof ProviderBusyError) return void this.pongAtMs.set(provider, performance.now());
      this.pongAtMs.delete(provider);
      this.outages.noteFailure(provider);
      this.jobs.wake('provider-outages');
    } finally {
      this.pinging.delete(provider);
    }
  }
}
