import { generateKeyPairSync } from 'node:crypto';
import {
  chinaDay,
  PaymentRefusedError,
  ProviderUnavailableError,
  StripeRefusal,
  type Payer,
  type WechatPaySettings,
} from '@floodgate/payment-providers';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { price } from '../../support/order-harness.js';
import { operator, WechatPayHarness, type Started } from '../../support/wechat-pay-harness.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';
import { refusalsMax } from '../refund/refund-worker.js';
import { SettlementService } from '../settlement/settlement.service.js';
import { SettlementStore } from '../settlement/settlement.store.js';
import sdk from 'wechatpay-axios-plugin';

let at: WechatPayHarness;
beforeAll(async () => {
  at = await WechatPayHarness.start();
}, 60_000);
afterEach(async () => {
  at.world.forwards = false;
  jest.restoreAllMocks();
  await account({});
});
afterAll(() => at?.stop());

const startedMs = Date.now();
const daysAgo = (days: number): string => chinaDay(startedMs - days * 86_400_000);
const stranger = generateKeyPairSync('rsa', { modulusLength: 2_048 });
const payer = (device: Payer['device'], code: string | null = null): Payer => ({ device, ip: '203.0.113.7', code });
const account = (changes: object) => at.control('PUT', '/v1/wechat-pay/account', changes);
const refuseRefunds = ({ paymentId }: Started, code: string, times?: number) =>
  at.control('PUT', `/v1/refund-refusals/${paymentId}`, { code, times });
const refundInDashboard = ({ paymentId }: Started) =>
  at.control('POST', `/v1/payments/${paymentId}/refund`, { refundId: 'by-hand' });
const settle = ({ paymentId }: Started, by: 'staff' | 'provider') =>
  at.order.service.client.request(
    'settleRefund',
    callOf({ actor: operator, path: { id: paymentId }, body: { by, reason: 'asked the buyer' } }),
  );

async function compare(day: string) {
  const id = await at.order.service.get(SettlementService).request(at.provider, day, 60_000);
  return at.order.service.get(SettlementStore).find('wechat-pay', id);
}

describe('the fake WeChat Pay', () => {
  const clientWith = (key = at.provider.settings.privateKey.key) => {
    const { url, merchantId, privateKey, publicKeys } = at.provider.settings;
    const certs = Object.fromEntries(publicKeys.map((one) => [one.id, one.key]));
    const pem = key.export({ type: 'pkcs8', format: 'pem' });
    const settings = {
      baseURL: url,
      proxy: false,
      mchid: merchantId,
      serial: privateKey.id,
      privateKey: pem,
      certs,
    } as const;
    return new sdk.Wechatpay(settings).client.v3;
  };

  it('takes the calls of the package, which accepts its responses and reads its bill', async () => {
    const client = clientWith();
    const paid = await at.paid();
    const trade = `/v3/pay/transactions/out-trade-no/${paid.paymentId}`;
    const params = { mchid: at.provider.settings.merchantId };
    expect((await client.get(trade, { params })).data).toMatchObject({ trade_state: 'SUCCESS' });
    await expect(clientWith(stranger.privateKey).get(trade, { params })).rejects.toMatchObject({ status: 401 });
    const amount = { refund: 50, total: price, currency: 'CNY' };
    await client.post('/v3/refund/domestic/refunds', { out_trade_no: paid.paymentId, out_refund_no: 'r*1', amount });
    await at.age(paid, daysAgo(40));
    const { data } = await client.get('/v3/bill/tradebill', {
      params: { bill_date: daysAgo(40) },
    });
    const { pathname, searchParams } = new URL(data.download_url);
    const file = await client.get(pathname, { params: searchParams, responseType: 'arraybuffer' });
    expect(sdk.Hash.sha1(file.data)).toBe(data.hash_value);
    expect(sdk.Formatter.castCsvBill(file.data)).toMatchObject({
      rows: [
        { 商户订单号: paid.paymentId, 交易状态: 'SUCCESS', 订单金额: '2.50' },
        { 商户退款单号: 'r*1', 交易状态: 'REFUND', 申请退款金额: '0.50' },
      ],
    });
  });

  it("opens its app only for a phone's browser that sends a Referer", async () => {
    const way = await at.provider.wayFor((await at.started()).payment, payer('phone'));
    const url = way?.kind === 'address' ? way.url : '';
    expect(await (await fetch(url)).text()).toContain('商家参数格式有误');
    expect(await (await fetch(url, { headers: { referer: 'https://shop.example/' } })).text()).toContain('>Pay<');
  });
});

describe('a trade', () => {
  it('begins with any description, and can be repeated', async () => {
    const payment = { ...(await at.started()).payment, description: `🧧 ${'红包'.repeat(40)}` };
    const first = await at.provider.wayFor(payment, payer('computer'));
    expect(first).toMatchObject({ kind: 'code' });
    expect(await at.provider.wayFor(payment, payer('computer'))).toEqual(first);
  });

  it('that an earlier release began without a description can be repeated', async () => {
    const { description: _none, ...payment } = (await at.started()).payment;
    const first = await at.provider.wayFor(payment, payer('computer'));
    await expect(at.provider.wayFor({ ...payment, description: 'Lamp' }, payer('computer'))).resolves.toEqual(first);
  });
});

describe('the login inside WeChat', () => {
  it('is repeated once after a spent code', async () => {
    const { payment } = await at.started();
    const login = { kind: 'address', url: expect.stringContaining('/oauth2/authorize') };
    expect(await at.provider.wayFor(payment, payer('wechat', 'code-1'))).toMatchObject({ kind: 'wechat' });
    expect(await at.provider.wayFor(payment, payer('wechat', 'code-1'))).toEqual(login);
    await expect(at.provider.wayFor(payment, payer('wechat', 'unknown'))).rejects.toThrow(PaymentRefusedError);
    expect(await at.provider.wayFor(payment, payer('wechat', 'code-2'))).toMatchObject({ kind: 'wechat' });
  });

  it('is not repeated if the secret is wrong', async () => {
    const provider = at.providerWith({ appSecret: 'another secret of the app' });
    const way = provider.wayFor((await at.started()).payment, payer('wechat', 'code-3'));
    await expect(way).rejects.toThrow('WECHAT_PAY_APP_SECRET is not the secret of this app');
  });
});

describe('the comparison', () => {
  it('reads a bill that begins with a byte-order mark', async () => {
    await at.age(await at.paid(), daysAgo(60));
    expect(await compare(daysAgo(60))).toMatchObject({
      state: 'equal',
      problem: null,
      payments: { there: 1, here: 1 },
    });
  });

  it('fails if a bill is late, so that it is repeated', async () => {
    await at.age(await at.paid(), daysAgo(50));
    await account({ hasLateBills: true });
    expect(await compare(daysAgo(50))).toMatchObject({
      state: 'unknown',
      problem: expect.stringContaining('has not finished'),
    });
  });
});

describe("a refund in the merchant's dashboard", () => {
  it('ends the order when its webhook comes', async () => {
    const paid = await at.paid();
    at.world.forwards = true;
    await refundInDashboard(paid);
    await eventually(async () => expect(await at.order.state(paid)).toBe('CLOSED cancelled-by-buyer'));
  });

  it('ends the order without a webhook, although the bill says that it is under way', async () => {
    const paid = await at.paid();
    await refundInDashboard(paid);
    await at.age(paid, daysAgo(10));
    await compare(daysAgo(10));
    expect(await at.order.state(paid)).toBe('CLOSED cancelled-by-buyer');
  });

  it('that takes days ends the order in a later comparison', async () => {
    const paid = await at.paid();
    await account({ hasSlowRefunds: true });
    await refundInDashboard(paid);
    await at.age(paid, daysAgo(25));
    expect(await compare(daysAgo(25))).toMatchObject({ state: 'equal' });
    expect(await at.order.state(paid)).toBe('PAID');
    await account({});
    await compare(daysAgo(22));
    expect(await at.order.state(paid)).toBe('CLOSED cancelled-by-buyer');
  });
});

describe('a refused refund', () => {
  const refusedBefore = ({ paymentId }: Started, times: number) =>
    at.order.database.query('UPDATE refund SET refusals = $2 WHERE payment_id = $1', [paymentId, times]);

  it.each(['USER_ACCOUNT_ABNORMAL', 'TRADE_OVERDUE'])(
    'goes to staff at once after the final refusal %s',
    async (code) => {
      const paid = await at.paid();
      await refuseRefunds(paid, code);
      await at.refund(paid);
      expect(await at.tryRefund(paid)).toMatchObject({ isForStaff: true, error: expect.stringContaining(code) });
      expect(await settle(paid, 'staff')).toMatchObject({ value: { state: 'DONE' } });
    },
  );

  it('goes to staff at once if the payment has 50 refunds', async () => {
    const paid = await at.paid();
    for (let number = 0; number < 50; number++) await at.trades.noteRefund(paid.paymentId, `earlier-${number}`, 1);
    await at.refund(paid);
    expect(await at.tryRefund(paid)).toMatchObject({ isForStaff: true, error: expect.stringContaining('50 refunds') });
  });

  it('goes to staff after many refusals, and their retry has the same id', async () => {
    const paid = await at.paid();
    const requests = jest.spyOn(at.provider, 'refund');
    await refuseRefunds(paid, 'NOT_ENOUGH', 3);
    await at.refund(paid);
    await at.tryRefund(paid);
    await refusedBefore(paid, refusalsMax - 2);
    expect(await at.tryRefund(paid)).toMatchObject({ isForStaff: false });
    expect(await at.tryRefund(paid)).toMatchObject({ isForStaff: true, error: expect.stringContaining('NOT_ENOUGH') });
    expect(await settle(paid, 'provider')).toMatchObject({ ok: true });
    await eventually(async () => expect(await at.tryRefund(paid)).toMatchObject({ state: 'DONE' }));
    expect(new Set(requests.mock.calls.map(([, refundId]) => refundId)).size).toBe(1);
  });

  it('goes to staff after many refusals of another provider too, but not after outages', async () => {
    const started = await at.started('sandbox');
    const { provider, service } = at.order;
    provider.settle(started.paymentId, 'captured');
    await service.get(PaymentWebhookHandler).handleResponse('sandbox', provider.payments.get(started.paymentId)!);
    const requests = jest.spyOn(provider, 'refund').mockRejectedValue(new ProviderUnavailableError('away'));
    await at.refund(started);
    await at.tryRefund(started);
    await refusedBefore(started, refusalsMax - 1);
    expect(await at.tryRefund(started)).toMatchObject({ isForStaff: false });
    requests.mockRejectedValue(new StripeRefusal('stripe refuses', 'charge_disputed', {}));
    expect(await at.tryRefund(started)).toMatchObject({ isForStaff: true });
  });

  it('is requested at most six times a second, with all others', async () => {
    const paid = await at.paid();
    await refuseRefunds(paid, 'NOT_ENOUGH');
    const refund = (number: number) => at.provider.refund(paid.paymentId, `refund.${number}`).catch(String);
    const problems = await Promise.all(Array.from({ length: 8 }, (_, number) => refund(number)));
    expect(problems).toContainEqual(expect.stringContaining('NOT_ENOUGH'));
    expect(problems).not.toContainEqual(expect.stringContaining('takes no more refunds'));
  });
});

describe('the check of the settings', () => {
  const problemsWith = async (changes: Partial<WechatPaySettings>): Promise<string[]> =>
    (await at.providerWith(changes).check()).flatMap(({ result, text }) =>
      result === 'ok' ? [] : [`${result}: ${text}`],
    );

  it('tries the signatures, the products, the bill and the secret', async () => {
    const results = (await at.provider.check()).map(({ check, result }) => `${check} ${result}`);
    expect(results).toEqual(['signature ok', 'native ok', 'h5 ok', 'bill ok', 'app-secret ok']);
  });

  it('names a missing product', async () => {
    await account({ products: ['native', 'jsapi'] });
    expect(await problemsWith({})).toEqual([
      expect.stringMatching(/^failed: .* lacks the product H5支付.*产品权限未开通/),
    ]);
  });

  it('names a wrong setting', async () => {
    const { privateKey, publicKeys } = at.provider.settings;
    const { id } = publicKeys[0]!;
    const cases: [Partial<WechatPaySettings>, string][] = [
      [{ privateKey: { ...privateKey, key: stranger.privateKey } }, 'WECHAT_PAY_PRIVATE_KEY'],
      [{ publicKeys: [{ id, key: stranger.publicKey }] }, `does not fit the key ${id}`],
      [
        { publicKeys: [{ id: 'PUB_KEY_ID_9', key: stranger.publicKey }] },
        `${id}, which is missing in WECHAT_PAY_PUBLIC_KEYS`,
      ],
      [{ appSecret: 'another secret of the app' }, 'WECHAT_PAY_APP_SECRET'],
      [{ appId: 'wx0000000000000002' }, 'WECHAT_PAY_APP_ID is not connected'],
    ];
    for (const [changes, text] of cases)
      expect((await problemsWith(changes))[0]).toMatch(new RegExp(`^failed: .*${text}`));
  });
});
