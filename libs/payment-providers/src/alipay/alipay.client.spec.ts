import { generateKeyPairSync } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { AlipaySdk } from 'alipay-sdk';
import { z } from 'zod';
import { CallBudget } from '../call-budget.js';
import { RefundFailedError } from '../payment-provider.js';
import { gbkText, pemOf, signedByAlipay } from '../support/alipay-fixture.js';
import { WalletRefusal, type HttpCall } from '../wallet/wallet-http.js';
import { AlipayBill } from './alipay-bill.js';
import { AlipayClient } from './alipay.client.js';
import { AlipayRefunds } from './alipay-refunds.js';
import { subjectOf } from './alipay-subject.js';
import { AlipayTrades } from './alipay-trades.js';

const [merchant, alipay] = [1, 2].map(() => generateKeyPairSync('rsa', { modulusLength: 2_048 }));
const keys = {
  appId: '2021000000000009',
  privateKey: merchant!.privateKey,
  publicKeys: [alipay!.publicKey],
  certificates: null,
};
/** With the merchant's key in the place of Alipay's, the package verifies our requests. */
const validator = new AlipaySdk({
  appId: keys.appId,
  privateKey: pemOf(alipay!.privateKey),
  keyType: 'PKCS8',
  alipayPublicKey: pemOf(merchant!.publicKey),
});
const success = { code: '10000', msg: 'Success' };
const anything = z.looseObject({});

/** A client whose calls all get this content. `wrap` writes the response around it, with `$` in its place. */
function responding(content: object | Buffer, wrap = (name: string, sign: string) => `{"${name}":$,"sign":"${sign}"}`) {
  const bytes = Buffer.isBuffer(content) ? content : Buffer.from(JSON.stringify(content));
  const calls: HttpCall[] = [];
  const call = async (one: HttpCall) => {
    calls.push(one);
    const name = `${one.endpoint.replaceAll('.', '_')}_response`;
    const [head, tail] = wrap(name, signedByAlipay(bytes, alipay!.privateKey)).split('$');
    const body = Buffer.concat([Buffer.from(head!), bytes, Buffer.from(tail!)]);
    return { status: 200, headers: {}, bytes: body, text: body.toString() };
  };
  const budget = new CallBudget({ perSecond: 100, perEndpoint: 100 });
  return { calls, client: new AlipayClient({ call, budget }, keys, new URL('https://alipay.example/gateway.do')) };
}
const query = ({ client }: { client: AlipayClient }) =>
  client.call('later', 'alipay.trade.query', { subject: '台灯' }, anything);
const fieldsOf = (text: string): Record<string, string> => Object.fromEntries(new URLSearchParams(text));

describe('a request to Alipay', () => {
  it("has the same fields in its URL as one of Alipay's package, which verifies its signature", async () => {
    const alipays = responding(success);
    await query(alipays);
    const inUrl = fieldsOf(alipays.calls[0]!.path.split('?')[1] ?? '');
    const inBody = fieldsOf(alipays.calls[0]!.body!);
    const form = validator.pageExecute('alipay.trade.query', 'POST', { bizContent: { subject: '台灯' } });
    const theirs = new URL(/action="([^"]+)"/.exec(form)![1]!).searchParams;
    expect(Object.keys(inUrl)).toEqual(expect.arrayContaining([...theirs.keys()]));
    expect([inUrl['charset'], Object.keys(inBody)]).toEqual(['utf-8', ['biz_content']]);
    expect(validator.checkNotifySignV2({ ...inUrl, ...inBody })).toBe(true);
  });
});

describe('a response of Alipay', () => {
  it('is verified as bytes and then decoded, also in GBK', async () => {
    const content = Buffer.concat([Buffer.from('{"code":"10000","msg":"'), gbkText, Buffer.from('"}')]);
    const inGbk = { code: '10000', msg: expect.stringMatching(/^系统繁忙.$/) };
    await expect(query(responding(content))).resolves.toEqual(inGbk);
    expect(await query(responding({ ...success, msg: '成功' }))).toEqual({ code: '10000', msg: '成功' });
  });

  it.each([
    ['before', (name: string, sign: string) => `{"${name}":$,"alipay_cert_sn":"e658","sign":"${sign}"}`],
    ['after', (name: string, sign: string) => `{"${name}":$,"sign":"${sign}","alipay_cert_sn":"e658"}`],
    ['with', (name: string, sign: string) => `{"alipay_cert_sn":"e658","sign":"${sign}","${name}":$}`],
  ])("may name Alipay's certificate %s its signature", async (_where, wrap) => {
    expect(await query(responding(success, wrap))).toEqual(success);
  });

  it('counts neither as a success nor as a refusal without the right signature', async () => {
    const missing = { code: '40004', sub_code: 'ACQ.TRADE_NOT_EXIST' };
    const forged = signedByAlipay(Buffer.from(JSON.stringify(success)), merchant!.privateKey);
    await expect(query(responding(success, (name) => `{"${name}":$,"sign":"${forged}"}`))).rejects.toThrow(
      'is not signed',
    );
    await expect(query(responding(missing, (name) => `{"${name}":$}`))).rejects.toThrow(
      'is not signed by alipay (it says ACQ.TRADE_NOT_EXIST)',
    );
    await expect(query(responding(success, () => '<html>$</html>'))).rejects.toThrow('in an unknown form');
  });

  it.each(['1,000.00', '', '-1.00'])('is an error if an amount is %j', async (amount) => {
    const { client } = responding({
      ...success,
      trade_status: 'TRADE_SUCCESS',
      total_amount: amount,
      refund_status: 'REFUND_SUCCESS',
      refund_amount: amount,
      refund_fee: amount,
      detail_list: [
        { merchant_order_no: 'another shop', total_amount: amount },
        { merchant_order_no: 'pay_0a', total_amount: amount },
      ],
    });
    const trades = new AlipayTrades(client, null!);
    const refunds = new AlipayRefunds(client);
    await expect(trades.find('pay_0a')).rejects.toThrow('unreadable total_amount');
    await expect(refunds.find('pay_0a', 'r')).rejects.toThrow('unreadable refund_amount');
    await expect(refunds.make('pay_0a', 'r', 1)).rejects.toThrow('unreadable refund_fee');
    await expect(new AlipayBill(client, trades, null!).returnedOf('pay_0a', Date.now())).rejects.toThrow(
      'the trade pay_0a with an unreadable total_amount',
    );
  });
});

describe('a refund that Alipay refuses', () => {
  const refused = (code: string) =>
    new AlipayRefunds(responding({ code: '40004', sub_code: `ACQ.${code}` }).client).make('pay_0a', 'r', 1);

  it.each([
    'TRADE_HAS_FINISHED',
    'TRADE_NOT_ALLOW_REFUND',
    'NOT_ALLOW_PARTIAL_REFUND',
    'ONLINE_TRADE_VOUCHER_NOT_ALLOW_REFUND',
    'BUYER_NOT_EXIST',
    'BUYER_ERROR',
    'BUYER_ENABLE_STATUS_FORBID',
    'CUSTOMER_VALIDATE_ERROR',
  ])('is left to staff after %s', async (code) => {
    const error = await refused(code).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(RefundFailedError);
    expect(String(error)).toContain(code);
  });

  it("is tried again if the merchant's balance is too low", async () => {
    await expect(refused('SELLER_BALANCE_NOT_ENOUGH')).rejects.toBeInstanceOf(WalletRefusal);
  });
});

it.each([
  ['Hearth & Home: Lamp ×2, Mug', 'Hearth Home: Lamp ×2, Mug'],
  ['炉边：台灯 1/2="新"\n🔥', '炉边：台灯 1 2 新'],
  ['灯'.repeat(200), '灯'.repeat(85)],
  ['🔥 &', 'Order sale.7'],
])('the subject of a trade has only what Alipay takes (%#)', (description, subject) => {
  expect(subjectOf({ description, orderId: 'sale.7' })).toBe(subject);
});
