import type { KeyObject } from 'node:crypto';
import type { z } from 'zod';
import type { CallPurpose } from '../call-budget.js';
import { ProviderBusyError, ProviderUnavailableError } from '../payment-provider.js';
import { isSignedBy, signed } from '../wallet/rsa-keys.js';
import { WalletRefusal, type WalletHttp } from '../wallet/wallet-http.js';
import { chinaTime } from '../wallet/yuan.js';
import { readResponse, type AlipayResponse } from './alipay-responses.js';
import { certificateFields, type AlipayCertificates } from './alipay-certificates.js';

export interface AlipayKeys {
  appId: string;
  /** The app's private key. */
  privateKey: KeyObject;
  /** Alipay's public keys: two while Alipay changes its key. */
  publicKeys: readonly KeyObject[];
  /** Null: the app is in the mode with public keys. */
  certificates: AlipayCertificates | null;
}

/**
 * Signed requests to Alipay's gateway (https://opendocs.alipay.com/common/02kf5q). Not with the official package `alipay-sdk`: it brings 64
 * packages and a second copy of undici, for what two functions of Node do, and it accepts only one public key, so Alipay's key could not
 * be changed without lost webhooks.
 */
export class AlipayClient {
  private readonly certificateFields: Record<string, string>;

  constructor(
    private readonly http: Pick<WalletHttp, 'call' | 'budget'>,
    private readonly keys: AlipayKeys,
    private readonly url: URL,
  ) {
    this.certificateFields = keys.certificates ? certificateFields(keys.certificates) : {};
  }

  /** The address of a page of Alipay. Nothing is sent: the buyer's browser makes the request. */
  pageAddress(method: string, content: object, more: Record<string, string>): string {
    return `${this.url.origin}${this.url.pathname}?${formText(this.form(method, content, more))}`;
  }

  /** @throws {@link WalletRefusal}, {@link ProviderBusyError}, {@link ProviderUnavailableError} */
  async call<T>(purpose: CallPurpose, method: string, content: object, schema: z.ZodType<T>): Promise<T> {
    const { content: head, isSigned } = await this.request(purpose, method, content);
    const subCode = head.sub_code ?? head.code;
    if (!isSigned) {
      const hint = head.code === '10000' ? '' : ` (it says ${subCode.slice(0, 64)})`;
      throw new ProviderUnavailableError(`the answer to ${method} is not signed by alipay${hint}`);
    }
    // Error codes: https://opendocs.alipay.com/open-v3/054fcv
    if (head.code === '40005') {
      this.http.budget.refused(purpose);
      throw new ProviderBusyError('alipay takes no more calls', 1_000);
    }
    if (head.code === '20000' || subCode === 'ACQ.SYSTEM_ERROR')
      throw new ProviderUnavailableError(`alipay failed to answer ${method}: ${subCode}`);
    if (head.code !== '10000')
      throw new WalletRefusal(`alipay refuses ${method}`, subCode, subCode === 'ACQ.TRADE_NOT_EXIST');
    const parsed = schema.safeParse(head);
    if (parsed.success) return parsed.data;
    const field = parsed.error.issues[0]?.path.join('.') || 'content';
    throw new ProviderUnavailableError(`alipay answered ${method} with an unreadable ${field}`);
  }

  /** Alipay's response, also if it is a refusal or is not signed. Throws {@link ProviderUnavailableError}. */
  async request(purpose: CallPurpose, method: string, content: object): Promise<AlipayResponse> {
    // Like Alipay's own packages, this puts the common fields into the URL. The gateway looks for the charset only there.
    const { biz_content: business, ...common } = this.form(method, content);
    const response = await this.http.call({
      method: 'POST',
      path: `${this.url.pathname}?${formText(common)}`,
      headers: { 'content-type': 'application/x-www-form-urlencoded;charset=utf-8' },
      body: formText({ biz_content: business! }),
      purpose,
      endpoint: method,
    });
    return readResponse(method, response.bytes, this.isSigned);
  }

  isSigned = (bytes: Buffer, signature: string): boolean => isSignedBy(this.keys.publicKeys, bytes, signature);

  private form(method: string, content: object, more: Record<string, string> = {}): Record<string, string> {
    const form = {
      app_id: this.keys.appId,
      method,
      format: 'JSON',
      charset: 'utf-8',
      sign_type: 'RSA2',
      timestamp: chinaTime(Date.now()),
      version: '1.0',
      ...this.certificateFields,
      ...more,
      biz_content: JSON.stringify(content),
    };
    return { ...form, sign: signed(signedText(form), this.keys.privateKey) };
  }
}

const formText = (form: Record<string, string>): string => new URLSearchParams(form).toString();

/** All fields, sorted by name, as `a=1&b=2`. */
export const signedText = (form: Readonly<Record<string, string>>): string =>
  Object.keys(form)
    .sort()
    .map((name) => `${name}=${form[name]}`)
    .join('&');
