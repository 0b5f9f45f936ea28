import { createPrivateKey } from 'node:crypto';
import type { PaymentDevice, SaleDocument } from '@floodgate/contracts';
import {
  AlipayProvider,
  chinaTime,
  providerConfig,
  providerSettings,
  tradeNoOf,
  type PaymentOrder,
} from '@floodgate/payment-providers';
import { certificateFiles } from '@floodgate/payment-providers/testing';
import { Jobs } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { AlipaySdk } from 'alipay-sdk';
import { z } from 'zod';
import { accepted } from '../../support/accepted.js';
import { price, type OrderHarness, type Placed } from '../../support/order-harness.js';
import { paymentWebhook } from '../../support/payment-webhook.js';
import { WalletWorld } from '../../support/race-world.js';
import { decide } from '../../support/sandbox-provider-harness.js';
import { RefundWorker } from '../refund/refund-worker.js';
import { ProviderStatement } from './provider-statement.js';
import { WalletTradeStore } from './wallet-trade.store.js';

let world: WalletWorld;
let at: OrderHarness;
let sale: SaleDocument;
beforeAll(async () => {
  world = await WalletWorld.start('alipay');
  at = world.order;
  // The tests run refunds themselves.
  await at.service.get(Jobs).stop('refund', 'payment-poller');
  sale = await at.sale({ currency: 'CNY' }, 100);
});
afterEach(async () => {
  world.forwards = false;
  await world.control('PUT', '/v1/alipay-account', {});
});
afterAll(() => world?.stop());

interface Started {
  placed: Placed;
  order: PaymentOrder;
  paymentId: string;
}
const yuan = (amount: number) => ({ amount, currency: 'CNY' });

async function started(more: Partial<PaymentOrder> = {}): Promise<Started> {
  const placed = await at.order(sale);
  const { paymentId } = accepted(await at.startPayment(placed, { provider: 'alipay' })).payment;
  const order = {
    paymentId,
    orderId: placed.rid,
    amount: yuan(price),
    returnUrl: null,
    expiresAtMs: Date.now() + 600_000,
  };
  return { placed, paymentId, order: { ...order, ...more } };
}

/** Opens Alipay's page on a device. Returns its code, which the buyer has not scanned yet. */
async function codeOn(device: PaymentDevice, { order }: Started, provider = world.provider): Promise<string> {
  const way = await provider.wayFor(order, { device, ip: '203.0.113.7', code: null });
  if (way?.kind !== 'address') throw new Error('the payment has ended');
  const page = await fetch(way.url, { redirect: 'manual' });
  const text = await page.text();
  if (page.status !== 302) throw new Error(`Alipay refuses its page: ${text}`);
  return page.headers.get('location')!;
}
const scan = async (code: string): Promise<string> => (await fetch(code)).text();
const pay = (code: string): Promise<number> => decide(code, { outcome: 'capture' });

/** Two codes with a trade number each, as earlier releases gave them to a buyer with two devices. */
async function twoTrades(payment: Started): Promise<[string, string]> {
  const first = await codeOn('computer', payment);
  await at.database.query(`UPDATE payment SET wallet = '{"way": "wap", "number": 1}' WHERE payment_id = $1`, [
    payment.paymentId,
  ]);
  return [first, await codeOn('phone', payment)];
}

/** Alipay's own records of an order: the state of each trade, and the money returned. */
async function atAlipay({ placed }: Started): Promise<string[]> {
  const { items } = await world.control('GET', `/v1/book?wallets=true&orderPrefix=${placed.rid}`);
  return items.map(({ state, returned }: { state: string; returned: number }) => `${state} ${returned}`);
}
const untilPaid = ({ placed }: Started) => eventually(async () => expect(await at.state(placed)).toBe('PAID'));
const untilRefunded = (payment: Started, trades: string[]) =>
  eventually(async () => {
    await at.service.get(RefundWorker).run();
    expect(await atAlipay(payment)).toEqual(trades);
  });

/** What the audit reads of an order at Alipay: captured and refunded money by payment. */
async function audited({ placed }: Started): Promise<Record<string, number[]>> {
  const statement = await at.service.get(ProviderStatement).payments(sale.saleId);
  if (statement === 'unreachable') throw new Error('the book cannot be read');
  const own = statement.filter(({ orderId }) => orderId === placed.rid);
  return Object.fromEntries(own.map(({ paymentId, captured, refunded }) => [paymentId, [captured, refunded]]));
}

/** The kinds of differences that a comparison with Alipay finds for an order. */
async function compared({ placed }: Started): Promise<string[]> {
  const { client } = at.service;
  const response = await client.request('compareSettlement', callOf({ path: { provider: 'alipay' } }), {
    timeoutMs: 20_000,
  });
  if (!response.ok) throw new Error(response.detail);
  const view = await eventually(async () => {
    const read = await client.request(
      'getSettlement',
      callOf({ path: { provider: 'alipay', id: response.value.id }, query: { limit: 100 } }),
    );
    if (!read.ok || read.value.state === 'running') throw new Error('it still runs');
    return read.value;
  });
  expect(view.state).not.toBe('unknown');
  return view.differences.filter(({ orderId }) => orderId === placed.rid).map(({ kind }) => kind);
}

async function paid(more: Partial<PaymentOrder> = {}): Promise<Started> {
  const payment = await started(more);
  await pay(await codeOn('computer', payment));
  await at.service.client.request('check-payment', { rid: payment.placed.rid, accountId: payment.placed.accountId });
  await untilPaid(payment);
  return payment;
}

describe('a buyer with a computer and a phone', () => {
  it('can pay the first code after opening the second, is charged once, and can get the money back', async () => {
    world.forwards = true;
    const payment = await started({ description: '炉边：台灯' });
    const first = await codeOn('computer', payment);
    const second = await codeOn('phone', payment);
    expect([await pay(first), await pay(second)]).toEqual([202, 409]);
    await untilPaid(payment);
    expect(await world.provider.refund(payment.paymentId, 'all')).toMatchObject({ state: 'refunded' });
    expect(await atAlipay(payment)).toEqual([`refunded ${price}`]);
  });

  it('can go on at the phone after scanning the first code, whose end does not end the payment', async () => {
    const payment = await started();
    const first = await codeOn('computer', payment);
    await codeOn('phone', payment);
    await scan(first);
    const second = await codeOn('phone', payment);
    const closed = paymentWebhook(payment.placed, payment.paymentId, 'expired', { amount: yuan(price) });
    expect(await world.deliver(closed)).toEqual([200, 'keep']);
    const rows = await at.database.query('SELECT state FROM payment WHERE payment_id = $1', [payment.paymentId]);
    expect(rows).toEqual([{ state: 'OPEN' }]);
    world.forwards = true;
    expect([await pay(first), await pay(second)]).toEqual([409, 202]);
    await untilPaid(payment);
    expect(await audited(payment)).toEqual({ [payment.paymentId]: [price, 0] });
  });

  it('gets the money back after paying a code of a cancelled order', async () => {
    world.forwards = true;
    const payment = await started();
    const first = await codeOn('computer', payment);
    await codeOn('phone', payment);
    await at.cancel(payment.placed);
    await eventually(async () => expect(await at.state(payment.placed)).toBe('CLOSED cancelled-by-buyer'));
    expect(await pay(first)).toBe(202);
    await untilRefunded(payment, [`refunded ${price}`]);
  });
});

describe('a payment that an earlier release began', () => {
  it('can be paid although its subject has changed', async () => {
    const payment = await started();
    await scan(await codeOn('computer', payment));
    const described = { ...payment, order: { ...payment.order, description: 'Hearth & Home: Lamp' } };
    await expect(codeOn('computer', described).then((code) => pay(code))).resolves.toBe(202);
    expect(await atAlipay(payment)).toEqual(['closed 0', 'captured 0']);
  });

  it('is found and refunded if the first of two trades is paid, and a close ends the other', async () => {
    const payment = await started();
    const [first, second] = await twoTrades(payment);
    await scan(second);
    await pay(first);
    expect(await world.provider.close(payment.order)).toMatchObject({ state: 'captured' });
    await world.provider.refund(payment.paymentId, 'all');
    expect(await atAlipay(payment)).toEqual([`refunded ${price}`, 'closed 0']);
  });

  it('has its second charge refunded once, while the order stays paid and can be refunded', async () => {
    world.forwards = true;
    const payment = await started();
    const { paymentId, placed } = payment;
    const [first, second] = await twoTrades(payment);
    await pay(first);
    await untilPaid(payment);
    await decide(second, { outcome: 'capture', repeat: 2 });
    await untilRefunded(payment, ['captured 0', `refunded ${price}`]);
    expect(await audited(payment)).toEqual({ [paymentId]: [price, 0], [`${paymentId}-1`]: [price, price] });
    expect(await compared(payment)).toEqual([]);
    expect(await at.database.query('SELECT state FROM refund WHERE rid = $1', [placed.rid])).toEqual([
      { state: 'DONE' },
    ]);
    expect(await at.state(placed)).toBe('PAID');
    await world.provider.refund(paymentId, 'all');
    expect(await atAlipay(payment)).toEqual([`refunded ${price}`, `refunded ${price}`]);
  });

  it('has a second charge without a webhook found by the daily comparison', async () => {
    const payment = await started();
    const [first, second] = await twoTrades(payment);
    await pay(second);
    await at.service.client.request('check-payment', { rid: payment.placed.rid, accountId: payment.placed.accountId });
    await pay(first);
    expect(await compared(payment)).toContain('state');
    await untilRefunded(payment, [`refunded ${price}`, 'captured 0']);
    expect(await at.state(payment.placed)).toBe('PAID');
  });
});

describe('the list of trades', () => {
  it('is not needed to read, close and refund payments, or to compare them', async () => {
    await world.control('PUT', '/v1/alipay-account', { hasBills: false });
    const payment = await paid();
    const { paymentId, order } = payment;
    expect(await world.provider.close(order)).toMatchObject({ state: 'captured' });
    expect(await compared(payment)).toEqual([]);
    await world.provider.refund(paymentId, 'first', yuan(100));
    // Alipay has made the second refund, but its response was lost.
    await world.control('POST', `/v1/payments/${tradeNoOf(paymentId, 0)}/refund`, { refundId: 'second', amount: 40 });
    expect(await world.provider.refund(paymentId, 'second', yuan(40))).toMatchObject({ returned: 140 });
    expect(await audited(payment)).toEqual({ [paymentId]: [price, 140] });
    expect(await world.provider.refund(paymentId, 'rest')).toMatchObject({ state: 'refunded' });
  });

  it('shows refunds in the dashboard whose webhooks were lost', async () => {
    const payment = await paid({ description: '炉边：台灯' });
    const inDashboard = (refundId: string) =>
      world.control('POST', `/v1/payments/${tradeNoOf(payment.paymentId, 0)}/refund`, { refundId, amount: 30 });
    await inDashboard('first');
    expect(await compared(payment)).toEqual(['refund-unasked']);
    expect(await compared(payment)).toEqual([]);
    await inDashboard('second');
    expect(await world.provider.refund(payment.paymentId, 'rest')).toMatchObject({ state: 'refunded' });
  });

  it('shows money without a payment, with its order', async () => {
    const payment = await started({ description: '炉边：台灯' });
    await pay(await codeOn('computer', payment));
    await at.database.query('DELETE FROM payment WHERE payment_id = $1', [payment.paymentId]);
    await paid();
    expect(await compared(payment)).toEqual(['not-here']);
  });
});

describe("a merchant's settings", () => {
  let files: ReturnType<typeof certificateFiles>;
  let inCertificateMode: Record<string, string>;
  const providers: AlipayProvider[] = [];
  beforeAll(() => {
    const [merchant, alipay] = [world.keys.merchant, world.keys.provider].map(({ privateKey }) =>
      createPrivateKey({ key: Buffer.from(privateKey, 'base64'), format: 'der', type: 'pkcs8' }),
    );
    files = certificateFiles(merchant!, alipay!);
    inCertificateMode = {
      ALIPAY_APP_CERTIFICATE: files.app,
      ALIPAY_ROOT_CERTIFICATE: files.root,
      ALIPAY_PUBLIC_KEYS: files.alipay,
    };
  });
  afterAll(() => Promise.all(providers.map((provider) => provider.disconnect())));

  function providerWith(env: Record<string, string>): AlipayProvider {
    const { alipay } = providerSettings(z.object(providerConfig).parse({ ...world.env, ...env }));
    providers.push(new AlipayProvider(alipay!, at.service.get(WalletTradeStore)));
    return providers.at(-1)!;
  }
  const errorsOf = async (env: Record<string, string>): Promise<string> =>
    (await providerWith(env).check())
      .flatMap(({ check, result, text }) => (result === 'ok' ? [] : `${check} ${result}: ${text}`))
      .join('\n');

  it('are found right by the check', async () => {
    const findings = await world.provider.check();
    expect(findings.map(({ check, result }) => `${check} ${result}`)).toEqual([
      'query ok',
      'signature ok',
      'page ok',
      'wap ok',
      'bill ok',
    ]);
  });

  it("fail the check with Alipay's reason if one payment product is missing", async () => {
    await world.control('PUT', '/v1/alipay-account', { products: ['page'] });
    expect(await errorsOf({})).toMatch(/^wap failed: .*insufficient-isv-permissions: "ISV权限不足"\.$/);
  });

  it('are named by the check if they are wrong or missing', async () => {
    const { merchant, provider } = world.keys;
    expect(await errorsOf({ ALIPAY_APP_ID: '2021000000000002' })).toMatch(/^query failed: .*Check ALIPAY_APP_ID/);
    expect(await errorsOf({ ALIPAY_PRIVATE_KEY: provider.privateKey })).toMatch(/^query failed: .*ALIPAY_PRIVATE_KEY/);
    expect(await errorsOf({ ALIPAY_PUBLIC_KEYS: merchant.publicKey })).toMatch(
      /^signature failed: .*your own public key/,
    );
    expect(await errorsOf(inCertificateMode)).toMatch(/^query failed: .*remove both certificates/);
    await world.control('PUT', '/v1/alipay-account', { hasBills: false });
    expect(await errorsOf({})).toMatch(/^bill warning: .*商家账单数据查询及下载/);
    await world.control('PUT', '/v1/alipay-account', { certificates: files });
    expect(await errorsOf({})).toMatch(/^query failed: .*Set ALIPAY_APP_CERTIFICATE/);
    expect(await errorsOf({ ...inCertificateMode, ALIPAY_APP_CERTIFICATE: files.alipay })).toMatch(
      /^certificate failed/,
    );
    expect(await errorsOf({ ...inCertificateMode, ALIPAY_PUBLIC_KEYS: files.app })).toMatch(/alipayCertPublicKey_RSA2/);
    expect(() => providerWith({ ALIPAY_APP_CERTIFICATE: files.app })).toThrow('needs both');
    expect(() => providerWith({ ...inCertificateMode, ALIPAY_ROOT_CERTIFICATE: merchant.publicKey })).toThrow(
      'a certificate file',
    );
  });

  it('may be certificates', async () => {
    await world.control('PUT', '/v1/alipay-account', { certificates: files });
    const provider = providerWith(inCertificateMode);
    const payment = await started();
    expect(await errorsOf(inCertificateMode)).toBe('');
    expect(await pay(await codeOn('phone', payment, provider))).toBe(202);
    expect(await provider.refund(payment.paymentId, 'all')).toMatchObject({ state: 'refunded' });
  });

  it.each(['keys', 'certificates'])("let Alipay's own package pay and refund at the fake, with %s", async (mode) => {
    if (mode === 'certificates') await world.control('PUT', '/v1/alipay-account', { certificates: files });
    const sdk = new AlipaySdk({
      appId: world.env['ALIPAY_APP_ID']!,
      gateway: world.env['ALIPAY_URL']!,
      privateKey: world.keys.merchant.privateKey,
      keyType: 'PKCS8',
      ...(mode === 'keys'
        ? { alipayPublicKey: world.keys.provider.publicKey }
        : { appCertContent: files.app, alipayPublicCertContent: files.alipay, alipayRootCertContent: files.root }),
    });
    const outTradeNo = `of_the_package_${mode}`;
    const call = (method: string, more: object = {}) =>
      sdk.exec(method, { bizContent: { outTradeNo, ...more } }, { validateSign: true });
    const trade = { productCode: 'QUICK_WAP_WAY', totalAmount: '2.50', subject: '台灯', passbackParams: 'other' };
    const address = sdk.pageExecute('alipay.trade.wap.pay', 'GET', {
      notifyUrl: `${world.env['PUBLIC_URL']}/alipay`,
      bizContent: { ...trade, outTradeNo, timeExpire: chinaTime(Date.now() + 600_000) },
    });
    const code = (await fetch(address, { redirect: 'manual' })).headers.get('location')!;
    expect(await call('alipay.trade.close')).toMatchObject({ subCode: 'ACQ.TRADE_NOT_EXIST' });
    expect(await pay(code)).toBe(202);
    expect(await call('alipay.trade.query')).toMatchObject({ tradeStatus: 'TRADE_SUCCESS', totalAmount: '2.50' });
    expect(await call('alipay.trade.refund', { outRequestNo: 'r', refundAmount: '1.00' })).toMatchObject({
      fundChange: 'Y',
      refundFee: '1.00',
    });
    const webhook = await eventually(() => {
      const forms = world.received.map((body) => Object.fromEntries(new URLSearchParams(body)));
      return forms.find((form) => form['out_trade_no'] === outTradeNo) ?? Promise.reject(new Error('no notice yet'));
    });
    expect(sdk.checkNotifySignV2(webhook)).toBe(true);
  });
});
