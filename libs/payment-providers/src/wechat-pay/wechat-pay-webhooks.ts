import { idSchema } from '@floodgate/contracts';
import { z } from 'zod';
import { parseJson } from '../parse-json.js';
import { ProviderUnavailableError, type WebhookReading, type ProviderWebhook } from '../payment-provider.js';
import type { WalletTrades } from '../wallet/wallet-trades.js';
import type { WechatPayClient } from './wechat-pay.client.js';
import { refundNoInWebhook } from './wechat-pay-dashboard-webhook.js';
import { paymentOfTrade, refundOf } from './wechat-pay-ids.js';
import { madeRefund, type WechatPayRefunds } from './wechat-pay-refunds.js';

const webhookSchema = z.object({
  id: idSchema,
  create_time: z.iso.datetime({ offset: true }),
  event_type: z.string().regex(/^[ -~]{1,50}$/),
  resource: z.object({ ciphertext: z.string(), nonce: z.string(), associated_data: z.string().optional() }),
});
/** A trade or a refund. Only a trade has an `appid`, and our order id in `attach`. */
const resourceSchema = z.object({
  mchid: z.string(),
  appid: z.string().optional(),
  out_trade_no: z.string(),
  attach: z.string().optional(),
  out_refund_no: z.string().optional(),
  amount: z.object({ total: z.int().min(0), currency: z.string().default('CNY'), refund: z.int().min(1).optional() }),
});
type Resource = z.infer<typeof resourceSchema>;

/**
 * Reads webhooks about payments (https://pay.weixin.qq.com/doc/v3/merchant/4012075249) and refunds
 * (https://pay.weixin.qq.com/doc/v3/merchant/4012791865). WeChat Pay repeats a webhook up to 15 times within 24 hours,
 * with the same id. Now and then it sends a false signature on purpose, and expects an error.
 */
export class WechatPayWebhooks {
  constructor(
    private readonly client: WechatPayClient,
    private readonly trades: Pick<WalletTrades, 'find' | 'noteRefund'>,
    private readonly refunds: Pick<WechatPayRefunds, 'find'>,
    private readonly receiver: { appId: string; merchantId: string; webhookKeys: readonly string[] },
  ) {}

  async read(headers: Record<string, string>, body: Buffer): Promise<WebhookReading> {
    const text = body.toString('utf8');
    if (text.startsWith('<')) return this.ofDashboard(text);
    if (!this.client.isSigned(headers, text)) return 'bad-signature';
    const webhook = webhookSchema.safeParse(parseJson(text)).data;
    const content = webhook && this.client.decrypted(webhook.resource);
    const resource = content ? resourceSchema.safeParse(parseJson(content)).data : undefined;
    const paymentId = paymentOfTrade(resource?.out_trade_no ?? '');
    if (!webhook || !resource || !idSchema.safeParse(paymentId).success) return 'malformed';
    const { id, event_type: event, create_time: at } = webhook;
    const { appId, merchantId } = this.receiver;
    const isOurs = resource.mchid === merchantId && (resource.appid ?? appId) === appId;
    const orderId = resource.attach ?? (await this.trades.find(paymentId))?.order.orderId;
    return {
      id,
      // A webhook for another merchant or app gets an unknown payment, so that people see it.
      paymentId: isOurs ? paymentId : id,
      orderId: idSchema.safeParse(orderId).data ?? id,
      occurredAt: new Date(at).toISOString(),
      ...(await this.eventOf(event, paymentId, resource)),
    };
  }

  /** Takes only the refund's number from the webhook, and everything else from WeChat Pay's signed answer about it. */
  private async ofDashboard(xml: string): Promise<WebhookReading> {
    const refundNo = refundNoInWebhook(xml, this.receiver.webhookKeys);
    const refund = refundNo === null ? null : await this.refunds.find(refundNo);
    if (refundNo === null || !refund) return 'bad-signature';
    if (madeRefund(refund).state === 'waiting')
      throw new ProviderUnavailableError('wechat-pay is still returning the money');
    const id = `refund.${refund.refund_id}.${refund.status}`;
    const paymentId = paymentOfTrade(refund.out_trade_no);
    const resource = { out_refund_no: refundNo, amount: { ...refund.amount, currency: 'CNY' } };
    return {
      id,
      // The dashboard also reports refunds of the merchant's other systems, whose trade numbers may be no ids of ours.
      paymentId: idSchema.safeParse(paymentId).data ?? id,
      orderId: (await this.trades.find(paymentId))?.order.orderId ?? id,
      occurredAt: new Date(refund.success_time ?? refund.create_time).toISOString(),
      ...(await this.eventOf(`REFUND.${refund.status}`, paymentId, resource)),
    };
  }

  private async eventOf(
    event: string,
    paymentId: string,
    { out_refund_no: refundNo, amount: { total, currency, refund = 0 } }: Pick<Resource, 'out_refund_no' | 'amount'>,
  ): Promise<Pick<ProviderWebhook, 'type' | 'amount' | 'refundId'>> {
    if (event === 'TRANSACTION.SUCCESS') return { type: 'payment.captured', amount: { amount: total, currency } };
    if (refundNo === undefined) return { type: `wechat.${event}`, amount: { amount: total, currency } };
    const refundId = refundOf(refundNo);
    // The money cannot reach the buyer, for example because the bank card does not exist any more.
    if (event === 'REFUND.ABNORMAL' || event === 'REFUND.CLOSED')
      return { type: 'payment.refund-failed', amount: { amount: refund, currency }, refundId };
    if (event !== 'REFUND.SUCCESS') return { type: `wechat.${event}`, amount: { amount: total, currency } };
    const returned = (await this.trades.noteRefund(paymentId, refundNo, refund)) ?? refund;
    return returned >= total
      ? { type: 'payment.refunded', amount: { amount: total, currency }, refundId }
      : { type: 'payment.partly-refunded', amount: { amount: returned, currency }, refundId };
  }
}
