import { secret } from '@floodgate/platform';
import { z } from 'zod';
import type { ProviderSettings } from '../configured-providers.js';
import { rsaKey } from './rsa-keys.js';

const keyList = (text: string): string[] =>
  text
    .split(',')
    .map((one) => one.trim())
    .filter(Boolean);

/** Keys with commas between. While a key is being changed, there are two. */
const keys = <Key>(countMax: number, read: (text: string) => Key | null, message: string) =>
  z.string().transform((text, context) => {
    const found = keyList(text).map(read);
    if (found.length > 0 && found.length <= countMax && found.every((key) => key !== null)) return found;
    context.addIssue({ code: 'custom', message });
    return z.NEVER;
  });

function rsaKeys(kind: 'private' | 'public', countMax: number) {
  const count = countMax === 1 ? `one RSA ${kind} key` : `one or two RSA ${kind} keys`;
  return keys(countMax, (text) => rsaKey(kind, text), `must be ${count}, as PEM or base64`);
}

/** The same with the id that WeChat Pay gave each key: `id:key`. */
function namedKeys(kind: 'private' | 'public', countMax: number) {
  const read = (text: string) => {
    const [, id, rest = ''] = /^([A-Za-z0-9_]{8,64}):(.+)$/s.exec(text) ?? [];
    const key = rsaKey(kind, rest);
    return id && key ? { id, key } : null;
  };
  const count = countMax === 1 ? '' : 'one or two times ';
  return keys(countMax, read, `must be ${count}id:key, with an RSA ${kind} key as PEM or base64`);
}

const matching = (pattern: RegExp, message: string) => z.string().regex(pattern, message);

/** Alipay and WeChat Pay. docs/payments.md says where merchants find these values. */
export const walletConfig = {
  /** The gateway's public address: it serves the payment page, and receives the notices of both providers. */
  PUBLIC_URL: z
    .url({ protocol: /^https?$/ })
    .transform((url) => url.replace(/\/+$/, ''))
    .optional(),
  ALIPAY_APP_ID: matching(/^\d{10,32}$/, 'must be the number of the app').optional(),
  /** The merchant's account. Notices for other accounts are ignored. */
  ALIPAY_SELLER_ID: matching(/^2088\d{12}$/, 'must be 16 digits that begin with 2088').optional(),
  ALIPAY_PRIVATE_KEY: rsaKeys('private', 1).optional(),
  ALIPAY_PUBLIC_KEYS: rsaKeys('public', 2).optional(),
  ALIPAY_URL: z.url().default('https://openapi.alipay.com/gateway.do'),
  WECHAT_PAY_APP_ID: matching(/^wx[0-9a-zA-Z]{8,30}$/, 'must begin with wx').optional(),
  /** Identifies buyers in the browser inside WeChat. */
  WECHAT_PAY_APP_SECRET: secret.optional(),
  WECHAT_PAY_MERCHANT_ID: matching(/^\d{8,10}$/, 'must be 8 to 10 digits').optional(),
  /** The merchant's key with the serial number of its certificate. */
  WECHAT_PAY_PRIVATE_KEY: namedKeys('private', 1).optional(),
  WECHAT_PAY_PUBLIC_KEYS: namedKeys('public', 2).optional(),
  /** APIv3 keys, which encrypt the notices. */
  WECHAT_PAY_NOTICE_KEYS: z
    .string()
    .transform(keyList)
    .pipe(z.array(z.string().length(32, 'must have 32 characters')).min(1).max(2))
    .optional(),
  WECHAT_PAY_URL: z.url().default('https://api.mch.weixin.qq.com'),
  WECHAT_LOGIN_URL: z.url().default('https://open.weixin.qq.com/connect/oauth2/authorize'),
  WECHAT_IDENTITY_URL: z.url().default('https://api.weixin.qq.com'),
};
export type WalletConfig = { [K in keyof typeof walletConfig]?: z.infer<(typeof walletConfig)[K]> };

export const walletGroups = {
  alipay: ['ALIPAY_APP_ID', 'ALIPAY_SELLER_ID', 'ALIPAY_PRIVATE_KEY', 'ALIPAY_PUBLIC_KEYS'],
  'wechat-pay': [
    'WECHAT_PAY_APP_ID',
    'WECHAT_PAY_APP_SECRET',
    'WECHAT_PAY_MERCHANT_ID',
    'WECHAT_PAY_PRIVATE_KEY',
    'WECHAT_PAY_PUBLIC_KEYS',
    'WECHAT_PAY_NOTICE_KEYS',
  ],
} as const satisfies Record<string, readonly (keyof WalletConfig)[]>;

export function walletSettings(config: WalletConfig): Pick<ProviderSettings, 'alipay' | 'wechatPay'> {
  const alipay = {
    publicUrl: config.PUBLIC_URL,
    url: config.ALIPAY_URL,
    appId: config.ALIPAY_APP_ID,
    sellerId: config.ALIPAY_SELLER_ID,
    privateKey: config.ALIPAY_PRIVATE_KEY?.[0],
    publicKeys: config.ALIPAY_PUBLIC_KEYS,
  };
  const wechatPay = {
    publicUrl: config.PUBLIC_URL,
    url: config.WECHAT_PAY_URL,
    appId: config.WECHAT_PAY_APP_ID,
    appSecret: config.WECHAT_PAY_APP_SECRET,
    merchantId: config.WECHAT_PAY_MERCHANT_ID,
    privateKey: config.WECHAT_PAY_PRIVATE_KEY?.[0],
    publicKeys: config.WECHAT_PAY_PUBLIC_KEYS,
    noticeKeys: config.WECHAT_PAY_NOTICE_KEYS,
    loginUrl: config.WECHAT_LOGIN_URL,
    identityUrl: config.WECHAT_IDENTITY_URL,
  };
  return { alipay: isWhole(alipay) ? alipay : null, wechatPay: isWhole(wechatPay) ? wechatPay : null };
}

const isWhole = <T extends object>(settings: T): settings is { [K in keyof T]: NonNullable<T[K]> } =>
  Object.values(settings).every((value) => value !== undefined);
