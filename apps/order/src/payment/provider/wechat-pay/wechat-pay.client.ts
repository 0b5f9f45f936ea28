import { createDecipheriv, hash, randomBytes, type KeyObject } from 'node:crypto';
import { z } from 'zod';
import type { CallPurpose } from '../call.budget.js';
import { parseJson } from '../parse-json.js';
import { ProviderBusyError, ProviderUnavailableError } from '../payment-provider.js';
import { isSignedBy, signed } from '../wallet/rsa-keys.js';
import { WalletRefusal, type WalletHttp } from '../wallet/wallet.http.js';

export interface WechatPayKeys {
  merchantId: string;
  /** The merchant's key with the serial number of its certificate. */
  privateKey: { id: string; key: KeyObject };
  /** WeChat Pay's public keys: two while WeChat Pay changes its key. */
  publicKeys: readonly { id: string; key: KeyObject }[];
  /** APIv3 keys, which decrypt the notices: two while the merchant changes the key. */
  noticeKeys: readonly string[];
}

/** The highest age of a signature: https://pay.weixin.qq.com/doc/v3/merchant/4012365342 */
const signatureAgeMaxSeconds = 300;
const problemSchema = z.object({ code: z.string() });
const missing = new Set(['ORDER_NOT_EXIST', 'RESOURCE_NOT_EXISTS', 'ORDERNOTEXIST']);

/**
 * Signed requests to WeChat Pay's API v3, and the signatures and the encryption of its notices. Without a package: the kept ones have an HTTP
 * client of their own and no limit on calls, and the cryptography is a few functions of Node.
 */
export class WechatPayClient {
  constructor(
    private readonly http: WalletHttp,
    private readonly keys: WechatPayKeys,
  ) {}

  /** @throws {@link WalletRefusal}, {@link ProviderBusyError}, {@link ProviderUnavailableError} */
  async call<T>(purpose: CallPurpose, path: string, schema: z.ZodType<T>, content?: object): Promise<T> {
    const { status, headers, text } = await this.send(purpose, path, content);
    const isSigned = this.isSigned(headers, text);
    if (status >= 200 && status < 300) {
      if (!isSigned) throw new ProviderUnavailableError(`the answer to ${nameOf(path)} is not signed by wechat-pay`);
      const parsed = schema.safeParse(text === '' ? {} : parseJson(text));
      if (parsed.success) return parsed.data;
      throw new ProviderUnavailableError(`wechat-pay answered ${nameOf(path)} in an unknown form`);
    }
    const code = problemSchema.safeParse(parseJson(text)).data?.code ?? String(status);
    if (status === 429) {
      this.http.budget.refused(purpose);
      throw new ProviderBusyError('wechat-pay takes no more calls', 1_000);
    }
    if (status >= 500) throw new ProviderUnavailableError(`wechat-pay failed to answer ${nameOf(path)}: ${code}`);
    throw new WalletRefusal(`wechat-pay refuses ${nameOf(path)}`, code, missing.has(code));
  }

  /** Downloads a file whose SHA-1 hash WeChat Pay has told before. */
  async file(address: string, sha1: string): Promise<string> {
    const { pathname, search } = new URL(address);
    const { status, text } = await this.send('later', `${pathname}${search}`);
    if (status !== 200 || hash('sha1', text) !== sha1)
      throw new ProviderUnavailableError(`wechat-pay answered the download of a bill with ${status}`);
    return text;
  }

  /** Whether WeChat Pay has signed this text, in the last five minutes. Never throws. */
  isSigned(headers: Readonly<Record<string, string | string[] | undefined>>, text: string): boolean {
    const [time, nonce, signature, serial] = ['timestamp', 'nonce', 'signature', 'serial'].map((name) =>
      String(headers[`wechatpay-${name}`] ?? ''),
    ) as [string, string, string, string];
    const isRecent = /^\d{10}$/.test(time) && Math.abs(Date.now() / 1_000 - Number(time)) <= signatureAgeMaxSeconds;
    const keys = this.keys.publicKeys.flatMap(({ id, key }) => (id === serial ? [key] : []));
    return isRecent && isSignedBy(keys, `${time}\n${nonce}\n${text}\n`, signature);
  }

  /** The text of an encrypted resource (AES-256-GCM). Null: none of our keys fits. */
  decrypted({ ciphertext, nonce, associated_data: data }: Encrypted): string | null {
    const bytes = Buffer.from(ciphertext, 'base64');
    for (const key of this.keys.noticeKeys)
      try {
        const cipher = createDecipheriv('aes-256-gcm', key, nonce);
        cipher.setAuthTag(bytes.subarray(-16)).setAAD(Buffer.from(data ?? ''));
        return Buffer.concat([cipher.update(bytes.subarray(0, -16)), cipher.final()]).toString('utf8');
      } catch {
        // It was encrypted with the other key.
      }
    return null;
  }

  /** Parameters with a signature that the browser inside WeChat checks: https://pay.weixin.qq.com/doc/v3/merchant/4012365342 */
  forBrowser(appId: string, prepayId: string): Record<string, string> {
    const [timeStamp, nonceStr] = [String(Math.floor(Date.now() / 1_000)), randomBytes(16).toString('hex')];
    const content = `prepay_id=${prepayId}`;
    const paySign = signed(`${appId}\n${timeStamp}\n${nonceStr}\n${content}\n`, this.keys.privateKey.key);
    return { appId, timeStamp, nonceStr, package: content, signType: 'RSA', paySign };
  }

  private async send(purpose: CallPurpose, path: string, content?: object) {
    const method = content ? 'POST' : 'GET';
    const body = content ? JSON.stringify(content) : '';
    const [time, nonce] = [Math.floor(Date.now() / 1_000), randomBytes(16).toString('hex')];
    const { merchantId, privateKey, publicKeys } = this.keys;
    const signature = signed(`${method}\n${path}\n${time}\n${nonce}\n${body}\n`, privateKey.key);
    const sender = `mchid="${merchantId}",nonce_str="${nonce}",timestamp="${time}",serial_no="${privateKey.id}"`;
    return this.http.call({
      method,
      path,
      ...(content ? { body } : {}),
      headers: {
        accept: 'application/json',
        'user-agent': 'floodgate',
        ...(content ? { 'content-type': 'application/json' } : {}),
        authorization: `WECHATPAY2-SHA256-RSA2048 ${sender},signature="${signature}"`,
        // WeChat Pay signs its answer with this key.
        'wechatpay-serial': publicKeys[0]!.id,
      },
      purpose,
      endpoint: `${method} ${nameOf(path)}`,
    });
  }
}

export interface Encrypted {
  ciphertext: string;
  nonce: string;
  associated_data?: string | undefined;
}

/** The path without ids, which would give each payment a limit of its own. */
const nameOf = (path: string): string =>
  path.split('?')[0]!.replace(/(out-trade-no|domestic\/refunds)\/[^/]+/, '$1/{id}');
