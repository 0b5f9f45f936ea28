import { providerSettings } from '@floodgate/payment-providers';
import { newFakeKeys, walletSettingsFor } from '@floodgate/platform';
import { describe, expect, it } from '@jest/globals';
import { configSchema } from './config.js';

const base = {
  INTERNAL_PORT: '1',
  AMQP_URL: 'amqp://x',
  DATABASE_URL: 'postgres://x',
  CODE_KEYS: `a:${'k'.repeat(16)}`,
  CODE_FINGERPRINT_KEY: 'f'.repeat(16),
};
const sandbox = {
  SANDBOX_URL: 'http://sandbox',
  SANDBOX_API_KEY: 'k'.repeat(16),
  SANDBOX_WEBHOOK_SECRET: 's'.repeat(16),
  CALLBACK_URL: 'http://gateway',
};
const stripe = {
  STRIPE_SECRET_KEY: 'sk_test_0123456789',
  STRIPE_WEBHOOK_SECRET: 'whsec_0123456789',
  STRIPE_RETURN_URL: 'https://shop.example/',
};
const keys = newFakeKeys();
const wallets = walletSettingsFor(keys, { sandboxUrl: 'http://sandbox', publicUrl: 'https://shop.example' });
const providersOf = (env: object) =>
  Object.entries(providerSettings(configSchema.parse({ ...base, ...env }))).flatMap(([name, settings]) =>
    settings ? [name] : [],
  );

describe('the configuration of payment providers', () => {
  it.each([
    [sandbox, ['sandbox']],
    [stripe, ['stripe']],
    [{ ...sandbox, ...stripe }, ['sandbox', 'stripe']],
    [wallets, ['alipay', 'wechatPay']],
  ])('has the providers whose variables are set', (env, names) => {
    expect(providersOf(env)).toEqual(names);
  });

  it.each([
    ['a sandbox', {}, { perSecond: 25, perEndpoint: 25 }],
    ['a live account', { STRIPE_SECRET_KEY: 'sk_live_0123456789' }, { perSecond: 100, perEndpoint: 25 }],
    [
      'an account with others',
      { STRIPE_CALLS_PER_SECOND: '50', STRIPE_CALLS_PER_ENDPOINT: '12' },
      { perSecond: 50, perEndpoint: 12 },
    ],
  ])("uses Stripe's API by default, with the call limits of %s", (_, env, limits) => {
    expect(providerSettings(configSchema.parse({ ...base, ...stripe, ...env })).stripe).toMatchObject({
      apiUrl: 'https://api.stripe.com',
      limits,
    });
  });

  it.each([
    ['SANDBOX_API_KEY', sandbox],
    ['CALLBACK_URL', sandbox],
    ['STRIPE_SECRET_KEY', stripe],
    ['STRIPE_WEBHOOK_SECRET', stripe],
    ['STRIPE_RETURN_URL', stripe],
    ['PUBLIC_URL', wallets],
    ['ALIPAY_SELLER_ID', wallets],
    ['ALIPAY_PUBLIC_KEYS', wallets],
    ['WECHAT_PAY_APP_SECRET', wallets],
    ['WECHAT_PAY_NOTICE_KEYS', wallets],
  ])('is refused if one variable of a provider is missing: %s', (name, group) => {
    const result = configSchema.safeParse({ ...base, ...group, [name]: undefined });
    expect(result.error?.issues.map((issue) => issue.path.join('.'))).toEqual([name]);
  });

  it.each([
    [['SANDBOX_URL'], sandbox],
    [['STRIPE_SECRET_KEY'], stripe],
    [['ALIPAY_URL'], { ...wallets, ALIPAY_URL: 'https://openapi-sandbox.dl.alipaydev.com/gateway.do' }],
    [[], { ...stripe, STRIPE_SECRET_KEY: 'sk_live_0123456789' }],
  ])('refuses payments without money in production, unless TEST_PAYMENTS says otherwise: %j', (names, group) => {
    const refused = (env: object) =>
      configSchema.safeParse({ ...base, ...group, ...env }).error?.issues.map(({ path }) => path.join('.')) ?? [];
    expect(refused({ NODE_ENV: 'production' })).toEqual(names);
    expect(refused({ NODE_ENV: 'production', TEST_PAYMENTS: 'true' })).toEqual([]);
    expect(refused({ NODE_ENV: 'development' })).toEqual([]);
    expect(refused({ NODE_ENV: 'development', TEST_PAYMENTS: 'false' })).toEqual(names);
  });

  it('has two keys while a provider or the merchant changes one, and refuses three or a key of another kind', () => {
    const { publicKey, privateKey } = keys.provider;
    const errors = (env: object) =>
      configSchema.safeParse({ ...base, ...wallets, ...env }).error?.issues.map(({ path }) => path[0]) ?? [];
    const webhookKey = 'n'.repeat(32);
    expect(
      errors({
        ALIPAY_PUBLIC_KEYS: `${publicKey},${keys.merchant.publicKey}`,
        WECHAT_PAY_PUBLIC_KEYS: `PUB_KEY_ID_1:${publicKey}, PUB_KEY_ID_2:${keys.merchant.publicKey}`,
        WECHAT_PAY_NOTICE_KEYS: `${webhookKey},${webhookKey}`,
      }),
    ).toEqual([]);
    expect(errors({ ALIPAY_PUBLIC_KEYS: [1, 2, 3].map(() => publicKey).join(',') })).toEqual(['ALIPAY_PUBLIC_KEYS']);
    expect(errors({ ALIPAY_PUBLIC_KEYS: privateKey })).toEqual(['ALIPAY_PUBLIC_KEYS']);
    expect(errors({ ALIPAY_PRIVATE_KEY: publicKey })).toEqual(['ALIPAY_PRIVATE_KEY']);
    expect(errors({ WECHAT_PAY_PUBLIC_KEYS: publicKey })).toEqual(['WECHAT_PAY_PUBLIC_KEYS']);
    expect(errors({ WECHAT_PAY_NOTICE_KEYS: 'short' })).toEqual(['WECHAT_PAY_NOTICE_KEYS']);
  });

  it('accepts URL schemes of apps to which buyers may return, but none that a browser runs itself', () => {
    const schemes = (RETURN_SCHEMES?: string) => configSchema.safeParse({ ...base, ...sandbox, RETURN_SCHEMES });
    expect(schemes().data?.RETURN_SCHEMES).toEqual([]);
    expect(schemes('myshop,Com.Example.Shop').data?.RETURN_SCHEMES).toEqual(['myshop', 'com.example.shop']);
    expect(schemes('myshop:, other://paid').data?.RETURN_SCHEMES).toEqual(['myshop', 'other']);
    for (const wrong of ['my_shop', 'javascript', 'javascript:', 'myshop,DATA', 'file'])
      expect(schemes(wrong).error?.issues.map(({ path }) => path[0])).toEqual(['RETURN_SCHEMES']);
  });

  it('may have a second sandbox provider, which sends its callbacks to its own URL', () => {
    const CALLBACK_URL = 'http://gateway/v1/payments/callbacks/sandbox';
    const env = { ...base, ...sandbox, CALLBACK_URL, SECOND_SANDBOX_URL: 'http://second' };
    expect(providerSettings(configSchema.parse(env)).secondSandbox).toMatchObject({
      url: 'http://second',
      callbackUrl: 'http://gateway/v1/payments/callbacks/sandbox-2',
    });
    const alone = configSchema.safeParse({ ...base, ...stripe, SECOND_SANDBOX_URL: 'http://second' });
    expect(alone.error?.issues.map(({ path }) => path[0])).toEqual(['SANDBOX_URL']);
  });

  it("gives PUBLIC_URL to the check of Stripe's webhook", () => {
    const config = configSchema.parse({ ...base, ...stripe, PUBLIC_URL: 'https://shop.example/' });
    expect(providerSettings(config).stripe?.publicUrl).toBe('https://shop.example');
  });

  it('needs no provider, because shops can take the payments', () => {
    expect(configSchema.safeParse(base).error).toBeUndefined();
  });
});
