import { expect, it } from '@jest/globals';
import { alipayMode, stripeMode, wechatPayMode } from './payment-mode.js';
import { providerConfig } from './providers.config.js';

const usual = (name: 'STRIPE_API_URL' | 'ALIPAY_URL' | 'WECHAT_PAY_URL'): string =>
  providerConfig[name].parse(undefined);
const elsewhere = 'https://proxy.example';

it.each([
  ['sk_test_a', usual('STRIPE_API_URL'), 'test'],
  ['rk_test_a', elsewhere, 'test'],
  ['sk_live_a', usual('STRIPE_API_URL'), 'live'],
  ['rk_live_a', usual('STRIPE_API_URL'), 'live'],
  ['sk_live_a', elsewhere, 'unknown'],
  ['another-kind-of-key', usual('STRIPE_API_URL'), 'unknown'],
])('the mode of the Stripe key %s at %s is %s', (secretKey, apiUrl, mode) => {
  expect(stripeMode({ secretKey, apiUrl })).toBe(mode);
});

it('a wallet is live only at its own address', () => {
  const sandbox = 'https://openapi-sandbox.dl.alipaydev.com/gateway.do';
  expect([usual('ALIPAY_URL'), sandbox, elsewhere].map(alipayMode)).toEqual(['live', 'test', 'unknown']);
  expect([usual('WECHAT_PAY_URL'), elsewhere].map(wechatPayMode)).toEqual(['live', 'unknown']);
});
