import type { Delivery, StoredWebhook } from '../callback/webhook.js';
import { chinaTime, type Wallets } from './wallets.js';
import { isOfDashboard, refundNoOf } from './wechat-pay-refund-numbers.js';
import { signatureHeaders, wechatSdk } from './wechat-pay-sdk.js';

/** A webhook as WeChat Pay writes it. Null: it sends no webhook of this kind. */
export function wechatPayWebhook(
  wallets: Wallets,
  webhook: StoredWebhook,
  atMs: number,
  isForged: boolean,
): Delivery | null {
  const { Aes, Formatter } = wechatSdk();
  const { id, type, occurredAt, refund } = webhook;
  if (type === 'payment.declined' || type === 'payment.expired') return null;
  if (refund && isOfDashboard(refund.id)) return ofDashboard(wallets, webhook.paymentId, refund, isForged);
  const other = refund ? 'REFUND.SUCCESS' : 'TRANSACTION.DREAMT';
  const kind = refund ? 'refund' : 'transaction';
  const nonce = Formatter.nonce(12);
  const content = JSON.stringify(resourceOf(wallets, webhook));
  const body = JSON.stringify({
    id,
    create_time: `${chinaTime(Date.parse(occurredAt)).replace(' ', 'T')}+08:00`,
    resource_type: 'encrypt-resource',
    event_type: type === 'payment.captured' ? 'TRANSACTION.SUCCESS' : other,
    summary: '通知',
    resource: {
      algorithm: 'AEAD_AES_256_GCM',
      ciphertext: Aes.AesGcm.encrypt(content, wallets.known.noticeKey, nonce, kind),
      associated_data: kind,
      nonce,
      original_type: kind,
    },
  });
  const headers = signatureHeaders(wallets, body, atMs);
  // WeChat Pay tests its receivers with such signatures.
  if (isForged) headers['wechatpay-signature'] = `WECHATPAY/SIGNTEST/${headers['wechatpay-signature']}`;
  return { headers: { 'content-type': 'application/json', ...headers }, body };
}

function resourceOf({ known: { wechat } }: Wallets, { paymentId, orderId, amount, refund }: StoredWebhook): object {
  const trade = { mchid: wechat.merchantId, out_trade_no: paymentId };
  if (!refund) {
    const paid = { total: amount.amount, currency: amount.currency };
    return { ...trade, appid: wechat.appId, attach: orderId, trade_state: 'SUCCESS', amount: paid };
  }
  const returned = {
    total: refund.total,
    refund: refund.amount,
    payer_total: refund.total,
    payer_refund: refund.amount,
  };
  return { ...trade, out_refund_no: refund.id, refund_status: 'SUCCESS', amount: returned };
}

/**
 * The dashboard reports its refunds in the form of API v2: XML without a signature, encrypted with the MD5 hash of the
 * APIv2 key. The fake's merchant has the same key for both versions.
 */
function ofDashboard(
  { known: { wechat, noticeKey } }: Wallets,
  tradeNo: string,
  refund: NonNullable<StoredWebhook['refund']>,
  isForged: boolean,
): Delivery {
  const { Aes, Formatter, Hash, Transformer } = wechatSdk();
  const fields = {
    out_refund_no: refundNoOf(tradeNo, refund.id),
    out_trade_no: tradeNo,
    refund_fee: refund.amount,
    refund_request_source: 'VENDOR_PLATFORM',
    refund_status: 'SUCCESS',
    total_fee: refund.total,
  };
  const lines = Object.entries(fields).map(([name, value]) => `<${name}><![CDATA[${value}]]></${name}>`);
  const content = ['<root>', ...lines, '</root>'].join('\n');
  const body = Transformer.toXml({
    return_code: 'SUCCESS',
    appid: wechat.appId,
    mch_id: wechat.merchantId,
    nonce_str: Formatter.nonce(),
    req_info: Aes.AesEcb.encrypt(content, Hash.md5(isForged ? `not ${noticeKey}` : noticeKey)),
  });
  return { headers: { 'content-type': 'text/xml' }, body };
}
