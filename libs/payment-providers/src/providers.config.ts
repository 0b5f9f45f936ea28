import { secret, secretPair } from '@floodgate/platform';
import { z } from 'zod';
import { alipayConfig, alipayGroup, alipaySettings } from './alipay/alipay.config.js';
import type { AlipaySettings } from './alipay/alipay-provider.js';
import { isAlipaySandbox, isStripeTestKey } from './payment-mode.js';
import type { SandboxSettings } from './sandbox/sandbox-provider.js';
import type { StripeSettings } from './stripe/stripe-provider.js';
import {
  wechatPayConfig,
  wechatPayGroup,
  wechatPaySettings,
  type WechatPaySettings,
} from './wechat-pay/wechat-pay.config.js';

/** Payment providers. Set all variables of a provider or none: without variables, the provider does not exist. */
export const providerConfig = {
  /**
   * Allows test money: the sandbox provider, a Stripe test key or Alipay's sandbox. While it is `false`, the service refuses to
   * start with any of them, because anyone could buy for free.
   * @default `false` in production, otherwise `true`
   */
  TEST_PAYMENTS: z.stringbool().optional(),
  /** The sandbox provider, for test payments. Requires `SANDBOX_API_KEY`, `SANDBOX_WEBHOOK_SECRET` and `CALLBACK_URL`. */
  SANDBOX_URL: z.url().optional(),
  /** The bearer token for calls to the sandbox provider. */
  SANDBOX_API_KEY: secret.optional(),
  /** Verifies the sandbox provider's webhooks. Supports rotation. */
  SANDBOX_WEBHOOK_SECRET: secretPair.optional(),
  /** Where the sandbox provider sends its webhooks: the gateway's `/v1/payments/callbacks/sandbox`. */
  CALLBACK_URL: z
    .url()
    .transform((url) => url.replace(/\/+$/, ''))
    .optional(),
  /** A second sandbox provider, `sandbox-2`, for testing a switch between providers. It uses the same secrets. */
  SECOND_SANDBOX_URL: z.url().optional(),
  /** Your Stripe API key. Requires `STRIPE_WEBHOOK_SECRET` and `STRIPE_RETURN_URL`. */
  STRIPE_SECRET_KEY: secret.optional(),
  /** The signing secret of Stripe's webhook endpoint, which is the gateway's `/v1/payments/callbacks/stripe`. */
  STRIPE_WEBHOOK_SECRET: secret.optional(),
  /** The page that buyers return to from Stripe. */
  STRIPE_RETURN_URL: z.url().optional(),
  /** Stripe's API. Change it only to test against a fake. */
  STRIPE_API_URL: z.url().default('https://api.stripe.com'),
  /**
   * Your Stripe account's overall rate limit, in calls per second (https://docs.stripe.com/rate-limits). Instances share it, so
   * give each the same value. Lower it if other applications use the account.
   * @default `100`, with a test key `25`
   */
  STRIPE_CALLS_PER_SECOND: z.coerce.number().int().min(1).optional(),
  /** Your Stripe account's rate limit for each endpoint, in calls per second. Instances share this limit too. */
  STRIPE_CALLS_PER_ENDPOINT: z.coerce.number().int().min(1).default(25),
  /**
   * The storefront's public URL, such as `https://shop.example.com`, for the payment page and provider webhooks. Required for
   * Alipay, and for WeChat Pay, which needs HTTPS. Stripe's webhook endpoint is checked against it.
   */
  PUBLIC_URL: z
    .url({ protocol: /^https?$/ })
    .transform((url) => url.replace(/\/+$/, ''))
    .optional(),
  ...alipayConfig,
  ...wechatPayConfig,
};
export type ProviderConfig = { [K in keyof typeof providerConfig]?: z.infer<(typeof providerConfig)[K]> };

const groups: Record<string, readonly (keyof ProviderConfig)[]> = {
  sandbox: ['SANDBOX_URL', 'SANDBOX_API_KEY', 'SANDBOX_WEBHOOK_SECRET', 'CALLBACK_URL'],
  stripe: ['STRIPE_SECRET_KEY', 'STRIPE_WEBHOOK_SECRET', 'STRIPE_RETURN_URL'],
  alipay: alipayGroup,
  'wechat-pay': wechatPayGroup,
};

/** The variables that are missing, and why each is needed. */
export function* providerErrors(
  config: ProviderConfig & { NODE_ENV: string },
): Generator<{ path: string[]; message: string }> {
  const isSet = (name: keyof ProviderConfig): boolean => config[name] !== undefined;
  const begun = Object.entries(groups).filter(([, group]) => group.some(isSet));
  for (const [provider, group] of begun)
    for (const name of group)
      if (!isSet(name)) yield { path: [name], message: `needed for the payment provider ${provider}` };
  if (!isSet('PUBLIC_URL') && (isSet('ALIPAY_APP_ID') || isSet('WECHAT_PAY_APP_ID')))
    yield { path: ['PUBLIC_URL'], message: 'needed for Alipay and WeChat Pay' };
  if (isSet('SECOND_SANDBOX_URL') && !isSet('SANDBOX_URL'))
    yield { path: ['SANDBOX_URL'], message: 'needed for the second sandbox' };
  const allowsTestMoney = config.TEST_PAYMENTS ?? config.NODE_ENV !== 'production';
  if (!allowsTestMoney)
    for (const name of testSettings(config))
      yield {
        path: [name],
        message: 'lets anyone buy with test money: replace or remove it, or set TEST_PAYMENTS=true for a trial',
      };
}

/** The variables that lead to a provider at which no real money moves. */
export function* testSettings(config: Partial<ProviderConfig>): Generator<keyof ProviderConfig> {
  if (config.SANDBOX_URL !== undefined) yield 'SANDBOX_URL';
  if (isStripeTestKey(config.STRIPE_SECRET_KEY ?? '')) yield 'STRIPE_SECRET_KEY';
  if (isAlipaySandbox(config.ALIPAY_URL ?? '')) yield 'ALIPAY_URL';
}

export const secondSandboxName = 'sandbox-2';

/** Settings of each provider. Null: the provider is not configured and does not exist. */
export interface ProviderSettings {
  sandbox: SandboxSettings | null;
  secondSandbox: SandboxSettings | null;
  stripe: StripeSettings | null;
  alipay: AlipaySettings | null;
  wechatPay: WechatPaySettings | null;
}

export function providerSettings(config: ProviderConfig): ProviderSettings {
  const {
    SANDBOX_URL: url,
    SANDBOX_API_KEY: apiKey,
    SANDBOX_WEBHOOK_SECRET: webhookSecrets,
    CALLBACK_URL: callbackUrl,
  } = config;
  const {
    STRIPE_SECRET_KEY: secretKey,
    STRIPE_WEBHOOK_SECRET: stripeWebhook,
    STRIPE_RETURN_URL: returnUrl,
    STRIPE_API_URL: apiUrl,
    STRIPE_CALLS_PER_SECOND: perSecond = isStripeTestKey(secretKey ?? '') ? 25 : 100,
    STRIPE_CALLS_PER_ENDPOINT: perEndpoint = 25,
    PUBLIC_URL: publicUrl,
  } = config;
  const sandbox = url && apiKey && webhookSecrets && callbackUrl ? { url, apiKey, webhookSecrets, callbackUrl } : null;
  const second = config.SECOND_SANDBOX_URL;
  return {
    sandbox,
    secondSandbox:
      sandbox && second
        ? { ...sandbox, url: second, callbackUrl: new URL(secondSandboxName, sandbox.callbackUrl).href }
        : null,
    stripe:
      secretKey && stripeWebhook && returnUrl && apiUrl
        ? { secretKey, webhookSecret: stripeWebhook, returnUrl, publicUrl, apiUrl, limits: { perSecond, perEndpoint } }
        : null,
    alipay: alipaySettings(config, publicUrl),
    wechatPay: wechatPaySettings(config, publicUrl),
  };
}
