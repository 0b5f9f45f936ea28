import { randomUUID } from 'node:crypto';
import { secretsOf, type Platform } from '../platform.js';
import { Sandbox, type StatementPayment } from './sandbox.js';
import type { StripeAccount } from './stripe-account.js';

/** The providers that merchants really use. Tests have a fake of each. */
export const realProviders = ['stripe', 'alipay', 'wechat-pay'] as const;
export type RealProvider = (typeof realProviders)[number];
export const providerNames = ['sandbox', 'sandbox-2', ...realProviders] as const;
export type ProviderName = (typeof providerNames)[number];

/** The codes with which the wallets say that the buyer's account is closed. */
const finalRefusals = { alipay: 'ACQ.BUYER_NOT_EXIST', 'wechat-pay': 'USER_ACCOUNT_ABNORMAL' } as const;

/** What a merchant sees and does at the providers of a platform. A `reference` is the id that a payment has in their books. */
export class Dashboards {
  /** It also has the trades of the fake Alipay and WeChat Pay. */
  private readonly sandbox: Sandbox;
  private readonly secondSandbox: Sandbox | undefined;

  constructor(
    platform: Platform,
    private readonly stripe: StripeAccount,
  ) {
    const { sandboxApiKey } = secretsOf(platform);
    const { sandboxPayment, secondSandboxPayment } = platform.run;
    this.sandbox = new Sandbox(sandboxPayment.url, sandboxApiKey);
    this.secondSandbox = secondSandboxPayment ? new Sandbox(secondSandboxPayment.url, sandboxApiKey) : undefined;
  }

  /** The payments of a sale that have taken money, at all providers. */
  async statement(saleId: string): Promise<StatementPayment[]> {
    const statements = await Promise.all(
      [this.sandbox, this.secondSandbox, this.stripe].map(async (one) => one?.statement(saleId) ?? []),
    );
    return statements.flat().filter(({ state }) => state === 'captured' || state === 'refunded');
  }

  /**
   * Refunds `amount`, or what is left if that is less. The platform learns of it only by the provider's webhook. False:
   * nothing is left.
   */
  refund(provider: ProviderName, reference: string, amount: number): Promise<boolean> {
    const dashboard =
      provider === 'stripe' ? this.stripe : provider === 'sandbox-2' ? this.secondSandbox! : this.sandbox;
    return dashboard.refund(reference, randomUUID().replaceAll('-', ''), amount);
  }

  /** Makes the provider refuse the refunds of a payment for good, or accept them again. */
  async refuseRefunds(provider: RealProvider, reference: string, isRefused: boolean): Promise<void> {
    if (provider !== 'stripe') return this.sandbox.refuseRefunds(reference, finalRefusals[provider], isRefused);
    if (isRefused) this.stripe.holdRefunds(reference, 'failed');
    else this.stripe.releaseRefunds(reference);
  }
}
