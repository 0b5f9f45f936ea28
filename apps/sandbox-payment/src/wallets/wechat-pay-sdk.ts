import type * as Sdk from 'wechatpay-axios-plugin';
import type { Wallets } from './wallets.js';

type WechatSdk = Omit<typeof Sdk, 'default'>;
let loaded: WechatSdk | null = null;

/** Loads the package. Only a sandbox that fakes WeChat Pay needs it. */
export async function loadWechatSdk(): Promise<void> {
  loaded ??= (await import('wechatpay-axios-plugin')).default;
}

/** The fake signs, verifies, hashes and encrypts only with this package, so it cannot share a mistake with the order service. */
export function wechatSdk(): WechatSdk {
  if (!loaded) throw new Error('call loadWechatSdk() first');
  return loaded;
}

/** The headers with which WeChat Pay signs a response or a webhook. */
export function signatureHeaders({ known }: Wallets, body: string, atMs: number): Record<string, string> {
  const { Formatter, Rsa } = wechatSdk();
  const time = String(Math.floor(atMs / 1_000));
  const nonce = Formatter.nonce();
  return {
    'wechatpay-serial': known.providerKeyId,
    'wechatpay-timestamp': time,
    'wechatpay-nonce': nonce,
    'wechatpay-signature': Rsa.sign(Formatter.response(time, nonce, body), Rsa.fromPkcs8(known.providerKey)),
  };
}

export interface SignedRequest {
  method: string;
  url: string;
  authorization: string;
  body: string;
}

/** Whether the merchant has signed this request in the last five minutes. */
export function isSignedByMerchant({ known }: Wallets, { method, url, authorization, body }: SignedRequest): boolean {
  const { Formatter, Rsa } = wechatSdk();
  const field = (name: string): string => new RegExp(`[ ,]${name}="([^"]*)"`).exec(authorization)?.[1] ?? '';
  const text = Formatter.request(method, url, field('timestamp'), field('nonce_str'), body);
  return (
    authorization.startsWith('WECHATPAY2-SHA256-RSA2048 ') &&
    field('mchid') === known.wechat.merchantId &&
    Math.abs(Formatter.timestamp() - Number(field('timestamp'))) <= 300 &&
    Rsa.verify(text, field('signature'), Rsa.fromSpki(known.merchantKey))
  );
}
