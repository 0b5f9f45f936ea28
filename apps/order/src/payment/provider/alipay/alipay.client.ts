import type { KeyObject } from 'node:crypto';
import { z } from 'zod';
import type { CallPurpose } from '../call.budget.js';
import { ProviderBusyError, ProviderUnavailableError } from '../payment-provider.js';
import { isSignedBy, signed } from '../wallet/rsa-keys.js';
import { WalletRefusal, type WalletHttp } from '../wallet/wallet.http.js';
import { chinaTime } from '../wallet/yuan.js';

export interface AlipayKeys {
  appId: string;
  /** The app's private key. */
  privateKey: KeyObject;
  /** Alipay's public keys: two while Alipay changes its key. */
  publicKeys: readonly KeyObject[];
}

const headSchema = z.looseObject({ code: z.string(), sub_code: z.string().optional() });

/**
 * Signed requests to Alipay's gateway (https://opendocs.alipay.com/common/02kf5q). Not with the official package `alipay-sdk`: it brings 64
 * packages and a second copy of undici, for what two functions of Node do, and it accepts only one public key, so Alipay's key could not
 * be changed without lost notices.
 */
export class AlipayClient {
  constructor(
    private readonly http: WalletHttp,
    private readonly keys: AlipayKeys,
    private readonly url: URL,
  ) {}

  /** The address of a page of Alipay. Nothing is sent: the buyer's browser makes the request. */
  pageAddress(method: string, content: object, more: Record<string, string>): string {
    return `${this.url.origin}${this.url.pathname}?${this.form(method, content, more).toString()}`;
  }

  /** @throws {@link WalletRefusal}, {@link ProviderBusyError}, {@link ProviderUnavailableError} */
  async call<T>(purpose: CallPurpose, method: string, content: object, schema: z.ZodType<T>): Promise<T> {
    const answer = await this.http.call({
      method: 'POST',
      path: this.url.pathname,
      headers: { 'content-type': 'application/x-www-form-urlencoded;charset=utf-8' },
      body: this.form(method, content).toString(),
      purpose,
      endpoint: method,
    });
    const text = this.verified(method, answer.text);
    const head = headSchema.parse(JSON.parse(text));
    // Error codes: https://opendocs.alipay.com/open-v3/054fcv
    if (head.code === '40005') {
      this.http.budget.refused(purpose);
      throw new ProviderBusyError('alipay takes no more calls', 1_000);
    }
    const subCode = head.sub_code ?? head.code;
    if (head.code === '20000' || subCode === 'ACQ.SYSTEM_ERROR')
      throw new ProviderUnavailableError(`alipay failed to answer ${method}: ${subCode}`);
    if (head.code !== '10000')
      throw new WalletRefusal(`alipay refuses ${method}`, subCode, subCode === 'ACQ.TRADE_NOT_EXIST');
    const parsed = schema.safeParse(head);
    if (!parsed.success) throw new ProviderUnavailableError(`alipay answered ${method} in an unknown form`);
    return parsed.data;
  }

  isSigned = (text: string, signature: string): boolean => isSignedBy(this.keys.publicKeys, text, signature);

  private form(method: string, content: object, more: Record<string, string> = {}): URLSearchParams {
    const form = {
      app_id: this.keys.appId,
      method,
      format: 'JSON',
      charset: 'utf-8',
      sign_type: 'RSA2',
      timestamp: chinaTime(Date.now()),
      version: '1.0',
      ...more,
      biz_content: JSON.stringify(content),
    };
    return new URLSearchParams({ ...form, sign: signed(signedText(form), this.keys.privateKey) });
  }

  /** The answer is the only field besides the signature, which covers exactly its bytes. */
  private verified(method: string, text: string): string {
    const name = `${method.replaceAll('.', '_')}_response`;
    const [, content = '', signature = ''] =
      new RegExp(
        `^\\s*\\{\\s*"(?:${name}|error_response)"\\s*:\\s*(\\{.*\\})\\s*,\\s*"sign"\\s*:\\s*"([^"]+)"\\s*\\}\\s*$`,
        's',
      ).exec(text) ?? [];
    if (!this.isSigned(content, signature))
      throw new ProviderUnavailableError(`the answer to ${method} is not signed by alipay`);
    return content;
  }
}

/** All fields, sorted by name, as `a=1&b=2`. */
export const signedText = (form: Readonly<Record<string, string>>): string =>
  Object.keys(form)
    .filter((name) => form[name] !== '')
    .sort()
    .map((name) => `${name}=${form[name]}`)
    .join('&');
