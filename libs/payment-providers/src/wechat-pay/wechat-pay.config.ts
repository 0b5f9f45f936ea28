import { X509Certificate } from 'node:crypto';
import { secret } from '@floodgate/platform';
import { z } from 'zod';
import { isWhole, keyList, matching, namedKeys } from '../wallet/key-settings.js';
import type { WechatPayKeys } from './wechat-pay.client.js';

export interface WechatPaySettings extends WechatPayKeys {
  appId: string;
  appSecret: string;
  /** WeChat Pay's API. */
  url: string;
  /** Where WeChat identifies buyers, and where it tells us who they are. */
  loginUrl: string;
  identityUrl: string;
  publicUrl: string;
}

/** A platform certificate contains its serial number, so it needs no `id:` in front. */
function withSerial(text: string): string {
  if (text.includes(':')) return text;
  try {
    const der = Buffer.from(text.replaceAll(/-----[^-]+-----|\s/g, ''), 'base64');
    return `${new X509Certificate(der).serialNumber}:${text}`;
  } catch {
    return text;
  }
}

export const wechatPayConfig = {
  /**
   * Your service account's app ID, starting with `wx`. Requires the next five settings and `PUBLIC_URL`. See
   * docs/build/china.md#wechat-pay for where to find them.
   */
  WECHAT_PAY_APP_ID: matching(/^wx[0-9a-zA-Z]{8,30}$/, 'must begin with wx').optional(),
  /** The service account's secret, used to identify buyers in WeChat's in-app browser. */
  WECHAT_PAY_APP_SECRET: secret.optional(),
  /** Your merchant ID: 8 to 10 digits. */
  WECHAT_PAY_MERCHANT_ID: matching(/^\d{8,10}$/, 'must be 8 to 10 digits').optional(),
  /** Your certificate's serial number and the contents of `apiclient_key.pem`, as `SERIAL:KEY`. */
  WECHAT_PAY_PRIVATE_KEY: namedKeys('private', 1).optional(),
  /** WeChat Pay's public key and its ID, as `PUB_KEY_ID_…:KEY`, or a PEM platform certificate. Supports rotation. */
  WECHAT_PAY_PUBLIC_KEYS: z
    .string()
    .transform((text) => keyList(text).map(withSerial).join(','))
    .pipe(namedKeys('public', 2))
    .optional(),
  /**
   * The 32-character APIv3 and APIv2 keys that decrypt webhooks, as `V3KEY,V2KEY`. The second is only needed for refunds issued in
   * the dashboard. You can add a third during rotation.
   */
  WECHAT_PAY_NOTICE_KEYS: z
    .string()
    .transform(keyList)
    .pipe(z.array(z.string().length(32, 'must have 32 characters')).min(1).max(3))
    .optional(),
  /** WeChat Pay's API. Change it only to test against a fake. */
  WECHAT_PAY_URL: z.url().default('https://api.mch.weixin.qq.com'),
  /** WeChat's OAuth authorization page. */
  WECHAT_LOGIN_URL: z.url().default('https://open.weixin.qq.com/connect/oauth2/authorize'),
  /** The WeChat API that exchanges a login code for the buyer's `openid`. */
  WECHAT_IDENTITY_URL: z.url().default('https://api.weixin.qq.com'),
};
export type WechatPayConfig = { [K in keyof typeof wechatPayConfig]?: z.infer<(typeof wechatPayConfig)[K]> };

/** Set all of these or none. */
export const wechatPayGroup = [
  'WECHAT_PAY_APP_ID',
  'WECHAT_PAY_APP_SECRET',
  'WECHAT_PAY_MERCHANT_ID',
  'WECHAT_PAY_PRIVATE_KEY',
  'WECHAT_PAY_PUBLIC_KEYS',
  'WECHAT_PAY_NOTICE_KEYS',
] as const satisfies readonly (keyof WechatPayConfig)[];

export function wechatPaySettings(config: WechatPayConfig, publicUrl: string | undefined): WechatPaySettings | null {
  const settings = {
    publicUrl,
    url: config.WECHAT_PAY_URL,
    appId: config.WECHAT_PAY_APP_ID,
    appSecret: config.WECHAT_PAY_APP_SECRET,
    merchantId: config.WECHAT_PAY_MERCHANT_ID,
    privateKey: config.WECHAT_PAY_PRIVATE_KEY?.[0],
    publicKeys: config.WECHAT_PAY_PUBLIC_KEYS,
    webhookKeys: config.WECHAT_PAY_NOTICE_KEYS,
    loginUrl: config.WECHAT_LOGIN_URL,
    identityUrl: config.WECHAT_IDENTITY_URL,
  };
  return isWhole(settings) ? settings : null;
}
