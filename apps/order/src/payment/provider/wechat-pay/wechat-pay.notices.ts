import { idSchema } from '@floodgate/contracts';
import { z } from 'zod';
import { parseJson } from '../parse-json.js';
import type { NoticeReading, ProviderNotice } from '../payment-provider.js';
import type { WalletTradeStore } from '../wallet/wallet-trade.store.js';
import type { WechatPayClient } from './wechat-pay.client.js';
import { paymentOfTrade, refundOf } from './wechat-pay.ids.js';

const noticeSchema = z.object({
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

/**
 * Reads notices about payments (https://pay.weixin.qq.com/doc/v3/merchant/4012075249) and refunds
 * (https://pay.weixin.qq.com/doc/v3/merchant/4012791865). WeChat Pay repeats a notice up to 15 times within 24 hours, with the same id. Now and then it
 * sends a false signature on purpose, and expects an error.
 */
export class WechatPayNotices {
  constructor(
    private readonly client: WechatPayClient,
    private readonly trades: Pick<WalletTradeStore, 'find' | 'noteRefund'>,
    private readonly receiver: { appId: string; merchantId: string },
  ) {}

  async read(headers: Record<string, string>, body: Buffer): Promise<NoticeReading> {
    const text = body.toString('utf8');
    if (!this.client.isSigned(headers, text)) return 'bad-signature';
    const notice = noticeSchema.safeParse(parseJson(text)).data;
    const content = notice && this.client.decrypted(notice.resource);
    const resource = content ? resourceSchema.safeParse(parseJson(content)).data : undefined;
    const paymentId = paymentOfTrade(resource?.out_trade_no ?? '');
    if (!notice || !resource || !idSchema.safeParse(paymentId).success) return 'malformed';
    const { id, event_type: event, create_time: at } = notice;
    const { appId, merchantId } = this.receiver;
    const isOurs = resource.mchid === merchantId && (resource.appid ?? appId) === appId;
    const orderId = resource.attach ?? (await this.trades.find(paymentId))?.order.orderId;
    return {
      id,
      // A notice for another merchant or app gets an unknown payment, so that people see it.
      paymentId: isOurs ? paymentId : id,
      orderId: idSchema.safeParse(orderId).data ?? id,
      occurredAt: new Date(at).toISOString(),
      ...(await this.eventOf(event, paymentId, resource)),
    };
  }

  private async eventOf(
    event: string,
    paymentId: string,
    { out_refund_no: refundNo, amount: { total, currency, refund = 0 } }: z.infer<typeof resourceSchema>,
  ): Promise<Pick<ProviderNotice, 'type' | 'amount' | 'refundId'>> {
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
