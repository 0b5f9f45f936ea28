import {
  PaymentRefusedError,
  ProviderBusyError,
  ProviderUnavailableError,
  type PaymentProvider,
} from '@floodgate/payment-providers';
import { gaugeFrom, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Deadlines } from '../../purchase/deadline/deadlines.js';
import { OutageStore, type ProviderCause } from '../../purchase/deadline/outage.store.js';
import { PaymentProviders } from './payment-providers.js';

/** Probes are a tenth of the outage or the payment window apart, within these bounds. */
const pauseMs = { least: 1_500, most: 30_000 };

const providerDown = gaugeFrom(
  'floodgate_provider_down',
  '1 while our own probe finds a payment provider unreachable or refusing every checkout, otherwise 0.',
  'provider',
);

/** What this instance has seen of a provider since it last probed it. */
interface Signs {
  probedAtMs: number;
  failedAtMs?: number;
  checkout?: 'opened' | 'failed';
}

/**
 * Decides whether a provider is down. A buyer can make her own payment fail, so a failure only prompts a probe that contains nothing of
 * hers. Providers are also probed before orders expire, because we can't see buyers fail on a provider's own page.
 */
@Injectable()
export class ProviderOutages {
  private readonly signs = new Map<PaymentProvider, Signs>();
  /** The outages that any instance has declared, as of the last run. */
  private down = { atMs: 0, lastedMs: new Map<ProviderCause, number>() };

  constructor(
    private readonly providers: PaymentProviders,
    private readonly outages: OutageStore,
    private readonly deadlines: Deadlines,
  ) {
    providerDown.read = () => providers.choices.map((name) => [{ provider: name }, Number(this.downMs(name) !== null)]);
  }

  /** How long a provider has been down. Null if it isn't. */
  downMs(name: string): number | null {
    const lastedMs = this.down.lastedMs.get(causeOf({ name }));
    return lastedMs === undefined ? null : lastedMs + performance.now() - this.down.atMs;
  }

  noteCheckout(provider: PaymentProvider, outcome: 'opened' | 'failed'): void {
    const signs = this.signsOf(provider);
    if (signs.checkout !== 'opened') signs.checkout = outcome;
    if (outcome === 'failed') this.noteFailure(provider);
  }

  noteFailure(provider: PaymentProvider): void {
    this.signsOf(provider).failedAtMs ??= performance.now();
  }

  @Job({ name: 'provider-outages', everyMs: 1_000, watches: ['orders', 'payment'] })
  async run(): Promise<boolean> {
    const down = await this.outages.ofProviders();
    this.down = { atMs: performance.now(), lastedMs: down };
    const windowMs = await this.deadlines.expiringWindowMs();
    const { all } = this.providers;
    for (const cause of down.keys()) if (!all.map(causeOf).includes(cause)) await this.outages.end(cause);
    await Promise.all(all.map((provider) => this.probeIfDue(provider, down.get(causeOf(provider)), windowMs)));
    return down.size > 0 || windowMs !== null;
  }

  private async probeIfDue(
    provider: PaymentProvider,
    downMs: number | undefined,
    windowMs: number | null,
  ): Promise<void> {
    const nowMs = performance.now();
    const { probedAtMs, failedAtMs, checkout } = this.signsOf(provider);
    const spanMs = downMs ?? (failedAtMs === undefined ? windowMs : 0);
    // A checkout that opened before the trouble began says nothing about it.
    if (downMs === undefined && failedAtMs === undefined) this.signs.set(provider, { probedAtMs });
    if (spanMs === null || nowMs - probedAtMs < Math.min(pauseMs.most, Math.max(pauseMs.least, spanMs / 10))) return;
    this.signs.set(provider, { probedAtMs: nowMs });
    const doubtsCheckout =
      provider.refusesInBrowser || checkout === 'failed' || (downMs !== undefined && checkout !== 'opened');
    try {
      await provider.ping();
      if (doubtsCheckout) await requireAnyProduct(provider);
    } catch (error) {
      if (!(error instanceof ProviderUnavailableError)) throw error;
      // Buyers can use up a rate limit, so those waits have their own caps.
      if (!(error instanceof ProviderBusyError))
        return this.outages.begin(causeOf(provider), performance.now() - (failedAtMs ?? nowMs));
      if (checkout !== 'opened') return;
    }
    if (downMs !== undefined) await this.outages.end(causeOf(provider));
  }

  private signsOf(provider: PaymentProvider): Signs {
    return this.signs.getOrInsert(provider, { probedAtMs: -Infinity });
  }
}

/** An account that lacks one product, such as WeChat Pay's H5, still takes payments. @throws ProviderUnavailableError if none works */
async function requireAnyProduct(provider: PaymentProvider): Promise<void> {
  for (const device of provider.trialDevices) {
    try {
      return await provider.tryCheckout(device);
    } catch (error) {
      if (!(error instanceof ProviderUnavailableError) || error instanceof ProviderBusyError) throw error;
      // A page for browsers is no API. If a redesign made it unreadable, every clock would stop for good.
      if (provider.refusesInBrowser && !(error instanceof PaymentRefusedError)) return;
    }
  }
  throw new ProviderUnavailableError(`${provider.name} opens no checkout`);
}

const causeOf = ({ name }: Pick<PaymentProvider, 'name'>): ProviderCause => `provider ${name}`;
