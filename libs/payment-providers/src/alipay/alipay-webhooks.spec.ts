import { generateKeyPairSync } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { AlipaySdk } from 'alipay-sdk';
import { gbkText, pemOf, signedByAlipay } from '../support/alipay-fixture.js';
import { isSignedBy } from '../wallet/rsa-keys.js';
import { fromAlipayId, paymentOfTrade, toAlipayId, tradeNoOf } from './alipay-ids.js';
import { readAlipayWebhook } from './alipay-webhooks.js';

const [last, next, other] = [1, 2, 3].map(() => generateKeyPairSync('rsa', { modulusLength: 2_048 }));
const receiver = {
  appId: '2021000000000009',
  sellerId: '2088000000000009',
  isSigned: (bytes: Buffer, signature: string) => isSignedBy([last!.publicKey, next!.publicKey], bytes, signature),
};
const paid = {
  notify_id: 'notice 1',
  notify_time: '2026-12-24 01:05:09',
  app_id: receiver.appId,
  seller_id: receiver.sellerId,
  out_trade_no: tradeNoOf('pay-1_a', 1),
  passback_params: 'sale-1.7',
  total_amount: '88.80',
  trade_status: 'TRADE_SUCCESS',
  subject: '订单',
};
/** A webhook whose values are sent as UTF-8, or as the given bytes. */
function form(content: Record<string, string | Buffer>, key = last!.privateKey): Buffer {
  const fields = Object.keys(content)
    .sort()
    .map((name) => [name, Buffer.from(content[name]!).toString('latin1')] as const);
  const sign = signedByAlipay(Buffer.from(fields.map((field) => field.join('=')).join('&'), 'latin1'), key);
  const escaped = (text: string): string =>
    text.replaceAll(/[^\w.]/g, (one) => (one === ' ' ? '+' : `%${Buffer.from(one, 'latin1').toString('hex')}`));
  return Buffer.from(
    [...fields, ['sign', sign], ['sign_type', 'RSA2']].map(([name, value]) => `${name}=${escaped(value)}`).join('&'),
  );
}
const read = (more: object = {}, key = last!.privateKey) =>
  readAlipayWebhook(form({ ...paid, ...more }, key), receiver);

describe('webhooks of Alipay', () => {
  it('name the payment, the order, the amount and the time, signed with either of two keys', () => {
    for (const key of [last!, next!])
      expect(read({}, key.privateKey)).toMatchObject({
        type: 'payment.captured',
        paymentId: 'pay-1_a',
        orderId: 'sale-1.7',
        amount: { amount: 8_880, currency: 'CNY' },
        occurredAt: '2026-12-23T17:05:09.000Z',
      });
  });

  it("are signed in these tests as Alipay's package expects it", () => {
    const sdk = new AlipaySdk({ appId: receiver.appId, privateKey: 'unused', alipayPublicKey: pemOf(last!.publicKey) });
    expect(sdk.checkNotifySignV2(Object.fromEntries(new URLSearchParams(form(paid).toString())))).toBe(true);
  });

  it('are read in GBK too', () => {
    expect(read({ charset: 'GBK', subject: gbkText })).toMatchObject({ type: 'payment.captured' });
  });

  it('are refused if another key has signed them, or if a field was changed afterwards', () => {
    expect(read({}, other!.privateKey)).toBe('bad-signature');
    const changed = form(paid).toString().replace('88.80', '0.01');
    expect(readAlipayWebhook(Buffer.from(changed), receiver)).toBe('bad-signature');
    expect(readAlipayWebhook(Buffer.from('a=1'), receiver)).toBe('bad-signature');
  });

  it.each([{ app_id: '2021000000000001' }, { seller_id: '2088000000000001' }])(
    'belong to no payment if they are for another app or merchant: %j',
    (more) => {
      expect(read(more)).toMatchObject({ paymentId: expect.not.stringContaining('pay-') });
    },
  );

  it.each([
    { total_amount: 'much' },
    { refund_fee: '1,00' },
    { notify_time: 'soon' },
    { notify_id: '' },
    { out_trade_no: '' },
  ])('are malformed with %j', (more) => {
    expect(read(more)).toBe('malformed');
  });

  it.each([
    [{ refund_fee: '8.80', out_biz_no: 'rf_01' }, 'payment.partly-refunded', 880],
    [{ refund_fee: '88.80', trade_status: 'TRADE_CLOSED' }, 'payment.refunded', 8_880],
    [{ trade_status: 'TRADE_CLOSED' }, 'payment.expired', 8_880],
    [{ trade_status: 'TRADE_FINISHED' }, 'payment.captured', 8_880],
  ])('with %j mean %s', (more, type, amount) => {
    expect(read(more)).toMatchObject({ type, amount: { amount } });
  });
});

it.each(['pay-1', 'a_b', 'a__b', 'a_-b', 'rf.1~2_', '_0', '_9'])('Alipay accepts the id %s in another form', (id) => {
  expect(toAlipayId(id)).toMatch(/^\w+$/);
  expect(fromAlipayId(toAlipayId(id))).toBe(id);
  for (const number of [0, 1, 12]) expect(paymentOfTrade(tradeNoOf(id, number))).toBe(id);
});
