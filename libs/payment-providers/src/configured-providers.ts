import { AlipayProvider } from './alipay/alipay-provider.js';
import { credentialsHashOf } from './credentials-hash.js';
import type { PaymentProvider } from './payment-provider.js';
import { secondSandboxName, type ProviderSettings } from './providers.config.js';
import { SandboxProvider } from './sandbox/sandbox-provider.js';
import type { StripeSessions } from './stripe/stripe-sessions.js';
import { StripeProvider } from './stripe/stripe-provider.js';
import type { WalletTrades } from './wallet/wallet-trades.js';
import { WechatPayProvider } from './wechat-pay/wechat-pay-provider.js';

export function configuredProviders(
  { sandbox, secondSandbox, stripe, alipay, wechatPay }: ProviderSettings,
  sessions: StripeSessions,
  trades: WalletTrades,
): PaymentProvider[] {
  return [
    // First, so that buyers who name no provider come to the payment page, which offers all providers.
    ...(alipay ? [needingCheck(new AlipayProvider(alipay, trades), alipay)] : []),
    ...(wechatPay ? [needingCheck(new WechatPayProvider(wechatPay, trades), wechatPay)] : []),
    ...(sandbox ? [new SandboxProvider(sandbox)] : []),
    ...(secondSandbox ? [new SandboxProvider(secondSandbox, secondSandboxName)] : []),
    ...(stripe ? [needingCheck(new StripeProvider(stripe, sessions), stripe)] : []),
  ];
}

function needingCheck(provider: PaymentProvider, settings: object): PaymentProvider {
  provider.credentialsHash = credentialsHashOf(settings);
  return provider;
}
