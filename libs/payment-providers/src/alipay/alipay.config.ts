import { z } from 'zod';
import { isWhole, matching, rsaKeys } from '../wallet/key-settings.js';
import { certificatesIn } from './alipay-certificates.js';
import type { AlipaySettings } from './alipay-provider.js';

const certificates = z.string().transform((pem, context) => {
  const found = certificatesIn(pem);
  if (!found) context.addIssue({ code: 'custom', message: 'must be the content of a certificate file, as PEM' });
  return found ?? z.NEVER;
});

export const alipayConfig = {
  /**
   * Your Alipay app ID. Requires `ALIPAY_SELLER_ID`, `ALIPAY_PRIVATE_KEY`, `ALIPAY_PUBLIC_KEYS` and `PUBLIC_URL`. See
   * docs/build/china.md#alipay for where to find them.
   */
  ALIPAY_APP_ID: matching(/^\d{10,32}$/, 'must be the number of the app').optional(),
  /** Your Alipay account ID: 16 digits starting with 2088. Webhooks for other accounts are ignored. */
  ALIPAY_SELLER_ID: matching(/^2088\d{12}$/, 'must be 16 digits that begin with 2088').optional(),
  /** Your app's private RSA key, as PEM or base64. */
  ALIPAY_PRIVATE_KEY: rsaKeys('private', 1).optional(),
  /**
   * Alipay's public key (支付宝公钥), not your own. In certificate mode, use the contents of `alipayCertPublicKey_RSA2.crt`. Supports
   * rotation.
   */
  ALIPAY_PUBLIC_KEYS: rsaKeys('public', 2).optional(),
  /** The contents of `appCertPublicKey.crt`, for certificate mode only. Requires `ALIPAY_ROOT_CERTIFICATE`. */
  ALIPAY_APP_CERTIFICATE: certificates.optional(),
  /** The contents of `alipayRootCert.crt`, for certificate mode only. */
  ALIPAY_ROOT_CERTIFICATE: certificates.optional(),
  /** Alipay's gateway. Change it for Alipay's sandbox. */
  ALIPAY_URL: z.url().default('https://openapi.alipay.com/gateway.do'),
};
export type AlipayConfig = { [K in keyof typeof alipayConfig]?: z.infer<(typeof alipayConfig)[K]> };

/** Set all of these or none. */
export const alipayGroup = [
  'ALIPAY_APP_ID',
  'ALIPAY_SELLER_ID',
  'ALIPAY_PRIVATE_KEY',
  'ALIPAY_PUBLIC_KEYS',
] as const satisfies readonly (keyof AlipayConfig)[];

export function alipaySettings(config: AlipayConfig, publicUrl: string | undefined): AlipaySettings | null {
  const settings = {
    publicUrl,
    url: config.ALIPAY_URL,
    appId: config.ALIPAY_APP_ID,
    sellerId: config.ALIPAY_SELLER_ID,
    privateKey: config.ALIPAY_PRIVATE_KEY?.[0],
    publicKeys: config.ALIPAY_PUBLIC_KEYS,
  };
  if (!isWhole(settings)) return null;
  const { ALIPAY_APP_CERTIFICATE: [app] = [], ALIPAY_ROOT_CERTIFICATE: roots } = config;
  if ((app === undefined) !== (roots === undefined))
    throw new Error("Alipay's certificate mode needs both ALIPAY_APP_CERTIFICATE and ALIPAY_ROOT_CERTIFICATE");
  return { ...settings, certificates: app && roots ? { app, roots } : null };
}
