import { ProviderUnavailableError, type PaymentProvider } from '@floodgate/payment-providers';
import type { BeforeApplicationShutdown } from '@nestjs/common';
import { outsideName } from './outside-provider.js';

/**
 * The configured providers by name. A payment keeps its provider for life, so every call about a payment gets its
 * provider here.
 */
export class PaymentProviders implements BeforeApplicationShutdown {
  private readonly byName: ReadonlyMap<string, PaymentProvider>;

  constructor(providers: readonly PaymentProvider[]) {
    this.byName = new Map(providers.map((provider) => [provider.name, provider]));
    if (this.byName.size < providers.length) throw new Error('two payment providers have the same name');
  }

  get names(): string[] {
    return [...this.byName.keys()];
  }

  /** The names of those at which buyers can pay. The first one is the default. */
  get choices(): string[] {
    return this.names.filter((name) => name !== outsideName);
  }

  /** Those at which buyers can pay in this currency, or in any. The first one is the default. */
  accepting(currency?: string): PaymentProvider[] {
    const choices = this.choices.map((provider) => this.of({ provider }));
    return choices.filter((provider) => currency === undefined || provider.amounts(currency) !== null);
  }

  get all(): PaymentProvider[] {
    return [...this.byName.values()];
  }

  /** Null: no such provider is configured. */
  find(name: string): PaymentProvider | null {
    return this.byName.get(name) ?? null;
  }

  /**
   * The provider of an existing payment. A provider that is no longer configured counts as unreachable: what it did is
   * unknown.
   */
  of({ provider }: { provider: string }): PaymentProvider {
    const found = this.find(provider);
    if (!found) throw new ProviderUnavailableError(`the payment provider ${provider} is not configured`);
    return found;
  }

  async beforeApplicationShutdown(): Promise<void> {
    await Promise.all(this.all.map((provider) => provider.disconnect()));
  }
}
