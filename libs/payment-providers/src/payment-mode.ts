/** Whether real money moves. `unknown`: the settings don't tell, for example because calls go to a proxy or a fake. */
export type PaymentMode = 'test' | 'live' | 'unknown';

export const isStripeTestKey = (secretKey: string): boolean => secretKey.includes('_test_');
export const isAlipaySandbox = (url: string): boolean => url.includes('alipaydev.com');

export function stripeMode({ secretKey, apiUrl }: { secretKey: string; apiUrl: string }): PaymentMode {
  if (isStripeTestKey(secretKey)) return 'test';
  return secretKey.includes('_live_') ? liveAt(apiUrl, 'api.stripe.com') : 'unknown';
}

export const alipayMode = (url: string): PaymentMode =>
  isAlipaySandbox(url) ? 'test' : liveAt(url, 'openapi.alipay.com');

/** WeChat Pay's APIv3 has no test mode. The second host is its backup. */
export const wechatPayMode = (url: string): PaymentMode =>
  liveAt(url, 'api.mch.weixin.qq.com', 'api2.mch.weixin.qq.com');

const liveAt = (url: string, ...hosts: string[]): PaymentMode =>
  hosts.includes(new URL(url).host) ? 'live' : 'unknown';
