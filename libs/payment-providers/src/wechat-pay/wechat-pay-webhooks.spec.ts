import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { afterAll, describe, expect, it } from '@jest/globals';
import { WalletHttp } from '../wallet/wallet-http.js';
import { WechatPayClient } from './wechat-pay.client.js';
import { WechatPayWebhooks } from './wechat-pay-webhooks.js';
import sdk from 'wechatpay-axios-plugin';

const { Aes, Formatter, Hash, Rsa, Transformer } = sdk;
const [last, next, other] = [1, 2, 3].map(() => generateKeyPairSync('rsa', { modulusLength: 2_048 }));
const webhookKeys = ['a'.repeat(32), 'b'.repeat(32)];
const receiver = { appId: 'wx0000000000000009', merchantId: '1900000009', webhookKeys };
const http = new WalletHttp('wechat-pay', 'http://127.0.0.1:1', { perSecond: 1, perEndpoint: 1 });
const client = new WechatPayClient(http, {
  ...receiver,
  privateKey: { id: 'merchant', key: other!.privateKey },
  publicKeys: [
    { id: 'last', key: last!.publicKey },
    { id: '0A57F09E', key: next!.publicKey },
  ],
});
/** The only refund that WeChat Pay has. */
const made = {
  refund_id: '5000001',
  out_trade_no: 'pay-1',
  status: 'SUCCESS',
  create_time: '2026-12-24T01:05:09+08:00',
  amount: { refund: 880, total: 8_880 },
};
const webhooks = new WechatPayWebhooks(
  client,
  { find: async () => null, noteRefund: async () => null },
  { find: async (refundNo) => (refundNo === '7001' ? made : null) },
  receiver,
);
afterAll(() => http.close());

const paid = {
  mchid: receiver.merchantId,
  appid: receiver.appId,
  out_trade_no: 'pay-1*2',
  attach: 'sale-1.7',
  amount: { total: 8_880, currency: 'CNY' },
};
const refund = {
  mchid: receiver.merchantId,
  out_trade_no: 'pay-1',
  out_refund_no: 'rf*1',
  amount: { total: 8_880, refund: 880 },
};

interface Sender {
  event?: string;
  serial?: string;
  key?: KeyObject;
  noticeKey?: string;
  ageSeconds?: number;
}
function read(
  content: object,
  { event = 'TRANSACTION.SUCCESS', serial = 'last', key, noticeKey = webhookKeys[0]!, ageSeconds = 0 }: Sender = {},
) {
  const ciphertext = Aes.AesGcm.encrypt(JSON.stringify(content), noticeKey, 'nonce-of-12b', 'transaction');
  const resource = { ciphertext, nonce: 'nonce-of-12b', associated_data: 'transaction' };
  const body = JSON.stringify({
    id: 'notice-1',
    create_time: '2026-12-24T01:05:09+08:00',
    event_type: event,
    resource,
  });
  const time = Math.floor(Date.now() / 1_000) - ageSeconds;
  const headers = {
    'wechatpay-timestamp': String(time),
    'wechatpay-nonce': 'n',
    'wechatpay-serial': serial,
    'wechatpay-signature': Rsa.sign(Formatter.response(time, 'n', body), key ?? last!.privateKey),
  };
  return webhooks.read(headers, Buffer.from(body));
}

describe('webhooks of WeChat Pay', () => {
  it('name the payment, the order, the amount and the time, with either key of WeChat Pay and of the merchant', async () => {
    const expected = {
      id: 'notice-1',
      type: 'payment.captured',
      paymentId: 'pay-1',
      orderId: 'sale-1.7',
      amount: { amount: 8_880, currency: 'CNY' },
      occurredAt: '2026-12-23T17:05:09.000Z',
    };
    await expect(read(paid)).resolves.toEqual(expected);
    const changed = { serial: 'A57F09E', key: next!.privateKey, noticeKey: webhookKeys[1]! };
    await expect(read(paid, changed)).resolves.toEqual(expected);
  });

  it.each<[string, Sender]>([
    ['another key has signed them', { key: other!.privateKey }],
    ['they name a key that WeChat Pay did not use', { serial: '0A57F09E' }],
    ['they name an unknown key', { serial: 'third' }],
    ['they were signed more than five minutes ago', { ageSeconds: 310 }],
  ])('are refused if %s', async (_, sender) => {
    await expect(read(paid, sender)).resolves.toBe('bad-signature');
  });

  it('are refused as the false ones that WeChat Pay sends on purpose', async () => {
    const headers = {
      'wechatpay-timestamp': String(Math.floor(Date.now() / 1_000)),
      'wechatpay-nonce': 'n',
      'wechatpay-serial': 'last',
      'wechatpay-signature': 'WECHATPAY/SIGNTEST/abc',
    };
    await expect(webhooks.read(headers, Buffer.from('{}'))).resolves.toBe('bad-signature');
  });

  it('are malformed if no key of the merchant decrypts them', async () => {
    await expect(read(paid, { noticeKey: 'c'.repeat(32) })).resolves.toBe('malformed');
  });

  it.each([{ mchid: '1900000001' }, { appid: 'wx0000000000000001' }])(
    'belong to no payment if they are for another merchant or app: %j',
    async (more) => {
      await expect(read({ ...paid, ...more })).resolves.toMatchObject({ paymentId: 'notice-1' });
    },
  );

  it.each([
    ['REFUND.SUCCESS', 'payment.partly-refunded'],
    ['REFUND.ABNORMAL', 'payment.refund-failed'],
    ['REFUND.CLOSED', 'payment.refund-failed'],
  ])('about refunds: %s means %s', async (event, type) => {
    await expect(read(refund, { event })).resolves.toMatchObject({
      type,
      paymentId: 'pay-1',
      refundId: 'rf.1',
      amount: { amount: 880, currency: 'CNY' },
    });
  });
});

describe("webhooks of the merchant's dashboard", () => {
  function readXml(refundNo: string, key: string) {
    const content = `<root><out_refund_no><![CDATA[${refundNo}]]></out_refund_no><refund_fee>8880</refund_fee></root>`;
    const xml = Transformer.toXml({ return_code: 'SUCCESS', req_info: Aes.AesEcb.encrypt(content, Hash.md5(key)) });
    return webhooks.read({}, Buffer.from(xml));
  }

  it("report the amount of WeChat Pay's response, not their own", async () => {
    await expect(readXml('7001', webhookKeys[1]!)).resolves.toMatchObject({
      type: 'payment.partly-refunded',
      paymentId: 'pay-1',
      amount: { amount: 880, currency: 'CNY' },
    });
  });

  it('are refused if no key of the merchant decrypts them, or if WeChat Pay has no such refund', async () => {
    await expect(readXml('7001', 'c'.repeat(32))).resolves.toBe('bad-signature');
    await expect(readXml('7002', webhookKeys[1]!)).resolves.toBe('bad-signature');
  });
});
