import { Injectable } from '@nestjs/common';
import { AlipayWebhooks } from '../wallets/alipay/alipay-webhooks.js';
import { Wallets } from '../wallets/wallets.js';
import { wechatPayWebhook } from '../wallets/wechat-pay-webhooks.js';
import type { Delivery, StoredWebhook } from './webhook.js';
import { signature } from './signature.js';

/** Writes and signs webhooks as the receiver of the address expects them: as this provider, as Alipay, or as WeChat Pay. */
@Injectable()
export class Deliveries {
  constructor(
    private readonly wallets: Wallets,
    private readonly alipay: AlipayWebhooks,
  ) {}

  /** `isForged`: signed with a wrong key. */
  of(callbackUrl: string, body: string, secret: string, atMs: number, isForged = false): Delivery | null {
    if (callbackUrl.endsWith('/alipay')) return this.alipay.of(JSON.parse(body) as StoredWebhook, atMs, isForged);
    if (callbackUrl.endsWith('/wechat-pay'))
      return wechatPayWebhook(this.wallets, JSON.parse(body) as StoredWebhook, atMs, isForged);
    const key = isForged ? `not ${secret}` : secret;
    return { headers: { 'content-type': 'application/json', 'x-signature': signature(key, body, atMs) }, body };
  }

  /** Alipay repeats a webhook until the response is the word `success`. The others look only at the status. */
  isTaken(callbackUrl: string, status: number, text: string): boolean {
    return status === 200 && (!callbackUrl.endsWith('/alipay') || text === 'success');
  }
}
