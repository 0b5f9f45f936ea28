import { hash } from 'node:crypto';
import { idSchema } from '@floodgate/contracts';
import type { WebhookReading, ProviderWebhook } from '../payment-provider.js';
import { fenOf, fromChinaTime } from '../wallet/yuan.js';
import { signedText } from './alipay.client.js';
import { fromAlipayId, paymentOfTrade } from './alipay-ids.js';

interface Receiver {
  appId: string;
  sellerId: string;
  isSigned: (bytes: Buffer, signature: string) => boolean;
}

/** `paymentId` names the payment that began the trade. */
export type AlipayWebhook = ProviderWebhook & { tradeNo: string };

/**
 * Reads a webhook of Alipay: a form whose signature covers all fields except `sign` and `sign_type`
 * (https://opendocs.alipay.com/open/270/105902). A repeated webhook has the same `notify_id`. Alipay demands to ignore webhooks for another
 * app or merchant: they get an unknown payment, so that people see them.
 */
export function readAlipayWebhook(
  body: Buffer,
  receiver: Receiver,
): AlipayWebhook | Exclude<WebhookReading, ProviderWebhook> {
  const { appId, sellerId } = receiver;
  const isSigned = (text: string, signature: string): boolean =>
    receiver.isSigned(Buffer.from(text, 'latin1'), signature);
  const { sign = '', sign_type: _type, ...content } = fieldsOf(body);
  if (sign === '' || !isSigned(signedText(content), sign)) return 'bad-signature';
  const amount = fenOf(content['total_amount']);
  const returned = content['refund_fee'] ? fenOf(content['refund_fee']) : 0;
  const atMs = fromChinaTime(content['notify_time'] ?? '');
  const tradeNo = content['out_trade_no'] ?? '';
  const paymentId = paymentOfTrade(tradeNo);
  if (amount === null || returned === null) return 'malformed';
  if (Number.isNaN(atMs) || !content['notify_id'] || !idSchema.safeParse(paymentId).success) return 'malformed';
  const id = hash('sha256', content['notify_id']);
  const isOurs = content['app_id'] === appId && content['seller_id'] === sellerId;
  const orderId = content['passback_params'] ?? '';
  return {
    id,
    paymentId: isOurs ? paymentId : id,
    orderId: idSchema.safeParse(orderId).success ? orderId : id,
    occurredAt: new Date(atMs).toISOString(),
    tradeNo,
    ...eventOf(content, amount, returned),
  };
}

/**
 * The fields of a form, with one character for each byte. The signature covers these bytes, which may be UTF-8 or GBK. All fields that
 * are read here are ASCII, so none needs decoding.
 */
function fieldsOf(body: Buffer): Record<string, string> {
  const unescaped = (text: string): string =>
    text
      .replaceAll('+', ' ')
      .replaceAll(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)));
  const fields = [...body.toString('latin1').matchAll(/([^&=]+)=?([^&]*)/g)];
  return Object.fromEntries(fields.map(([, name, value]) => [unescaped(name!), unescaped(value!)]));
}

/** `returned` is all that was returned so far. Without it, a closed trade was never paid. */
function eventOf(
  { trade_status: status = '', out_biz_no: refundNo }: Record<string, string>,
  total: number,
  returned: number,
): Pick<ProviderWebhook, 'type' | 'amount' | 'refundId'> {
  const amount = { amount: total, currency: 'CNY' };
  const refundId = refundNo === undefined ? {} : { refundId: fromAlipayId(refundNo) };
  if (returned >= total) return { type: 'payment.refunded', amount, ...refundId };
  if (returned > 0) return { type: 'payment.partly-refunded', amount: { ...amount, amount: returned }, ...refundId };
  // A finished trade cannot be refunded any more. Alipay reports it a year after the payment.
  if (status === 'TRADE_SUCCESS' || status === 'TRADE_FINISHED') return { type: 'payment.captured', amount };
  if (status === 'TRADE_CLOSED') return { type: 'payment.expired', amount };
  return { type: `alipay.${status}`.replaceAll(/[^ -~]/g, '?').slice(0, 64), amount };
}
