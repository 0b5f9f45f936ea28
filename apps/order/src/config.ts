import {
  brokerConfig,
  cipherKeys,
  commonConfig,
  loadConfig,
  postgresConfig,
  secret,
  secretPair,
  serverUrl,
  settingList,
  withOtherFaults,
} from '@floodgate/platform';
import { z } from 'zod';
import { secondSandboxName, type ProviderSettings } from './payment/provider/configured-providers.js';
import { walletConfig, walletGroups, walletSettings } from './payment/provider/wallet/wallet.config.js';
import type { WarehouseSettings } from './stock/warehouse/warehouse.client.js';

/** Schemes that a browser runs or reads by itself instead of opening an app. */
const browserSchemes = new Set([
  'javascript',
  'vbscript',
  'data',
  'blob',
  'file',
  'filesystem',
  'about',
  'view-source',
]);

/** Payment providers. Set all variables of a provider or none: without variables, the provider does not exist. */
const providerConfig = {
  /** The sandbox provider, for test payments. Needs `SANDBOX_API_KEY`, `SANDBOX_WEBHOOK_SECRET` and `CALLBACK_URL`. */
  SANDBOX_URL: z.url().optional(),
  /** The bearer token for calls to the sandbox provider. */
  SANDBOX_API_KEY: secret.optional(),
  /** Verifies the notices of the sandbox provider. Two during a rotation. */
  SANDBOX_WEBHOOK_SECRET: secretPair.optional(),
  /** Where the sandbox provider sends its notices: the gateway's `/v1/payments/callbacks/sandbox`. */
  CALLBACK_URL: z
    .url()
    .transform((url) => url.replace(/\/+$/, ''))
    .optional(),
  /** A second sandbox provider, `sandbox-2`, with the same secrets: for trying out how a buyer changes the provider. */
  SECOND_SANDBOX_URL: z.url().optional(),
  /** The API key of the Stripe account. Needs `STRIPE_WEBHOOK_SECRET` and `STRIPE_RETURN_URL`. */
  STRIPE_SECRET_KEY: secret.optional(),
  /** The signing secret of Stripe's webhook endpoint, which is the gateway's `/v1/payments/callbacks/stripe`. */
  STRIPE_WEBHOOK_SECRET: secret.optional(),
  /** The page to which buyers return from Stripe. */
  STRIPE_RETURN_URL: z.url().optional(),
  /** Stripe's API. Change it only to test against a fake. */
  STRIPE_API_URL: z.url().default('https://api.stripe.com'),
  /**
   * Calls a second that the whole Stripe account allows (https://docs.stripe.com/rate-limits). The instances share this
   * limit, so give each the same value. Set less if other programs use the account.
   * @default `100`, with a test key `25`
   */
  STRIPE_CALLS_PER_SECOND: z.coerce.number().int().min(1).optional(),
  /** Calls a second that the Stripe account allows to one endpoint. The instances share this limit, too. */
  STRIPE_CALLS_PER_ENDPOINT: z.coerce.number().int().min(1).default(25),
  ...walletConfig,
  /**
   * Schemes of phone apps to which buyers may return after paying, with commas between: `myshop` for `myshop://paid`.
   * Web pages are always allowed.
   */
  RETURN_SCHEMES: settingList
    .transform((schemes) => schemes.map((scheme) => scheme.toLowerCase().replace(/:(?:\/\/.*)?$/, '')))
    .pipe(
      z.array(
        z
          .string()
          .regex(/^[a-z][a-z0-9+.-]*$/, 'must be schemes such as myshop, with commas between')
          .refine((scheme) => !browserSchemes.has(scheme), 'must be schemes of apps, not those that a browser runs'),
      ),
    )
    .default([]),
};
export type ProviderConfig = { [K in keyof typeof providerConfig]?: z.infer<(typeof providerConfig)[K]> };

const groups: Record<string, readonly (keyof ProviderConfig)[]> = {
  sandbox: ['SANDBOX_URL', 'SANDBOX_API_KEY', 'SANDBOX_WEBHOOK_SECRET', 'CALLBACK_URL'],
  stripe: ['STRIPE_SECRET_KEY', 'STRIPE_WEBHOOK_SECRET', 'STRIPE_RETURN_URL'],
  ...walletGroups,
};

/**
 * The external warehouse. Leave these out if our own table has the merchants' real stock. Units are requested in
 * blocks. Each request has an id, so that repeating it does no harm.
 */
const warehouseConfig = {
  /**
   * An external warehouse that has the merchants' real stock. Needs `INVENTORY_SECRET`. Without it, the platform's own
   * inventory counts.
   */
  INVENTORY_URL: z.url().optional(),
  /** Signs the requests to the warehouse. */
  INVENTORY_SECRET: z.string().min(16).optional(),
  /** How long a request to the warehouse may take. */
  INVENTORY_TIMEOUT_MS: z.coerce.number().int().min(100).max(60_000).default(5_000),
};
export type WarehouseConfig = { [K in keyof typeof warehouseConfig]?: z.infer<(typeof warehouseConfig)[K]> };

/** Keys that encrypt voucher codes in the database. */
const codeConfig = {
  /**
   * Keys that encrypt voucher codes and the secrets of sales partners in the database, as `k2:new,k1:old`. The first
   * one encrypts. Keep a key as long as stored data needs it.
   */
  CODE_KEYS: cipherKeys,
  /** The key of the fingerprints by which equal voucher codes are found. It must never change. */
  CODE_FINGERPRINT_KEY: z.string().min(16),
};

export const configSchema = z
  .object({
    ...commonConfig,
    ...brokerConfig,
    ...postgresConfig,
    /**
     * A streaming standby (read replica) of the database, for exports and reports. Each instance opens up to ten
     * connections. While the standby lags or is away, they read from the primary.
     */
    DATABASE_STANDBY_URL: serverUrl('postgres', 'postgresql').optional(),
    ...codeConfig,
    ...warehouseConfig,
    ...providerConfig,
    /**
     * How long an ended sale stays in Redis. Its idempotency keys are deleted with it, and buyers are promised that
     * keys last for a day.
     */
    ARCHIVE_AFTER_HOURS: z.coerce.number().min(24).max(8_760).default(24),
  })
  .superRefine((config, context) => {
    const given = Object.values(groups).map((group) => group.filter((name) => config[name] !== undefined));
    Object.entries(groups).forEach(([provider, group], index) => {
      if (given[index]!.length === 0) return;
      for (const name of group)
        if (config[name] === undefined)
          context.addIssue({ code: 'custom', path: [name], message: `needed for the payment provider ${provider}` });
    });
    if ((config.INVENTORY_URL === undefined) !== (config.INVENTORY_SECRET === undefined)) {
      context.addIssue({
        code: 'custom',
        path: [config.INVENTORY_URL ? 'INVENTORY_SECRET' : 'INVENTORY_URL'],
        message: 'needed for the warehouse outside',
      });
    }
    if (config.PUBLIC_URL === undefined && (config.ALIPAY_APP_ID ?? config.WECHAT_PAY_APP_ID) !== undefined)
      context.addIssue({ code: 'custom', path: ['PUBLIC_URL'], message: 'needed for Alipay and WeChat Pay' });
    if (config.SECOND_SANDBOX_URL !== undefined && config.SANDBOX_URL === undefined)
      context.addIssue({ code: 'custom', path: ['SANDBOX_URL'], message: 'needed for the second sandbox' });
    if (given.every((group) => group.length === 0))
      context.addIssue({
        code: 'custom',
        path: [],
        message: `no payment provider is configured: ${Object.keys(groups).join(' or ')}`,
      });
  }, withOtherFaults);
export type Config = z.infer<typeof configSchema>;

export const readConfig = (): Config => loadConfig(configSchema);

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
    STRIPE_CALLS_PER_SECOND: perSecond = secretKey?.includes('_test_') ? 25 : 100,
    STRIPE_CALLS_PER_ENDPOINT: perEndpoint = 25,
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
        ? { secretKey, webhookSecret: stripeWebhook, returnUrl, apiUrl, limits: { perSecond, perEndpoint } }
        : null,
    ...walletSettings(config),
  };
}

/** Null: there is no external warehouse, and our own table has the real stock. */
export function warehouseSettings(config: WarehouseConfig): WarehouseSettings | null {
  const { INVENTORY_URL: url, INVENTORY_SECRET: secret, INVENTORY_TIMEOUT_MS: timeoutMs = 5_000 } = config;
  return url !== undefined && secret !== undefined ? { url, secret, timeoutMs } : null;
}
