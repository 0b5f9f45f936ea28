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
   * The app id of your service account, which begins with `wx`. Needs the next five settings and `PUBLIC_URL`.
   * docs/build/wechat-pay.md says where to find them.
   */
  WECHAT_PAY_APP_ID: matching(/^wx[0-9a-zA-Z]{8,30}$/, 'must begin with wx').optional(),
  /** The secret of the service account. It identifies buyers in the browser inside WeChat. */
  WECHAT_PAY_APP_SECRET: secret.optional(),
  /** The merchant's number: 8 to 10 digits. */
  WECHAT_PAY_MERCHANT_ID: matching(/^\d{8,10}$/, 'must be 8 to 10 digits').optional(),
  /** `SERIAL:KEY`: the serial number of your certificate, and the content of `apiclient_key.pem`. */
  WECHAT_PAY_PRIVATE_KEY: namedKeys('private', 1).optional(),
  /**
   * `PUB_KEY_ID_…:KEY`: WeChat Pay's public key with its id. Or a platform certificate, as PEM. Two during a rotation,
   * with a comma between.
   */
  WECHAT_PAY_PUBLIC_KEYS: z
    .string()
    .transform((text) => keyList(text).map(withSerial).join(','))
    .pipe(namedKeys('public', 2))
    .optional(),
  /**
   * `V3KEY,V2KEY`: the APIv3 key and the APIv2 key, 32 characters each, which decrypt webhooks. Only refunds in the
   * dashboard need the second. A third key is allowed during a rotation.
   */
  WECHAT_PAY_NOTICE_KEYS: z
    .string()
    .transform(keyList)
    .pipe(z.array(z.string().length(32, 'must have 32 characters')).min(1).max(3))
    .optional(),
  /** WeChat Pay's API. Change it only to test against a fake. */
  WECHAT_PAY_URL: z.url().default('https://api.mch.weixin.qq.com'),
  /** The page at which WeChat identifies a buyer. */
  WECHAT_LOGIN_URL: z.url().default('https://open.weixin.qq.com/connect/oauth2/authorize'),
  /** WeChat's API that turns the code of a login into the buyer's `openid`. */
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
