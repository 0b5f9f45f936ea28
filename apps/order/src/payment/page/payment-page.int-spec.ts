import { itemId, orderNumber, type SaleDocument, type View } from '@floodgate/contracts';
import { FakeProvider } from '@floodgate/payment-providers/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import { OrderHarness, type Placed } from '../../support/order-harness.js';
import { paymentWebhook } from '../../support/payment-webhook.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';

const second = new FakeProvider('second');
let at: OrderHarness;
let sale: SaleDocument;
beforeAll(async () => {
  at = await OrderHarness.start(undefined, undefined, () => [second]);
  const item = { imageUrl: null, kind: 'goods', price: 100, listPrice: null, quota: 100, perAccount: null } as const;
  const items = ['Lamp', '茶杯', 'x'.repeat(200)].map((title, place) => ({
    ...item,
    title,
    itemId: itemId('lights', place + 1),
    skuId: `sku-${place}`,
    taxRate: place === 1 ? 19 : 0,
  }));
  sale = await at.sale({ saleId: 'lights', shop: { name: 'Hearth & Home' }, afterDecline: 'retry', items });
});
afterEach(() => {
  at.provider.away = second.away = false;
  jest.restoreAllMocks();
});
afterAll(() => at.stop());

/** An order with these quantities of the sale's first items. */
async function orderOf(...quantities: number[]): Promise<Placed> {
  const placed = at.reserved(sale);
  placed.reservation.items = quantities.map((quantity, place) => ({ itemId: sale.items[place]!.itemId, quantity }));
  await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [placed.reservation]));
  return placed;
}

const use = (paymentId: string, provider: string | null = null) =>
  at.service.client.request('use-payment-page', { paymentId, provider, device: 'computer', ip: '', code: null });

async function pageOf(paymentId: string, provider: string | null = null): Promise<View.PaymentPageView> {
  return accepted(await use(paymentId, provider));
}

async function settle(provider: FakeProvider, placed: Placed, paymentId: string, type: 'captured' | 'declined') {
  provider.settle(paymentId, type);
  const { amount } = provider.payments.get(paymentId)!;
  await at.service
    .get(PaymentWebhookHandler)
    .handle(provider.name, { ...paymentWebhook(placed, paymentId, type), amount });
}

describe('the payment page', () => {
  it('names shop and goods, and nothing about the buyer', async () => {
    const placed = await orderOf(2, 1);
    const page = await pageOf((await at.payment(placed)).paymentId);
    const goods = [
      { title: 'Lamp', quantity: 2 },
      { title: '茶杯', quantity: 1 },
    ];
    expect(page).toMatchObject({ state: 'open', order: 'payable', replacedBy: null, shop: 'Hearth & Home', goods });
    expect(page).toMatchObject({ saleId: 'lights', orderNumber: orderNumber(placed.rid), isConfirming: false });
    for (const id of [placed.accountId, placed.rid]) expect(JSON.stringify(page)).not.toContain(id);
  });

  it('says that the amount includes tax, if one of its items has a rate above 0', async () => {
    const inclTax = async (...quantities: number[]) =>
      (await pageOf((await at.payment(await orderOf(...quantities))).paymentId)).inclTax;
    expect([await inclTax(1), await inclTax(1, 1)]).toEqual([undefined, true]);
  });

  it('says that the provider still confirms the payment, also when it does not ask again', async () => {
    const { paymentId } = await at.payment(await orderOf(1));
    Object.assign(at.provider.payments.get(paymentId)!, { isConfirming: true });
    for (let look = 0; look < 2; look++)
      expect(await pageOf(paymentId)).toMatchObject({ state: 'open', isConfirming: true });
  });

  it('of a replaced payment leads to the new one, and says paid when that has paid the order', async () => {
    const placed = await orderOf(1);
    const { paymentId: first } = await at.payment(placed);
    const { paymentId: next } = await pageOf(first, 'second');
    expect(await pageOf(first)).toMatchObject({ state: 'over', order: 'payable', replacedBy: next });
    await settle(second, placed, next, 'captured');
    for (const id of [first, next])
      expect(await pageOf(id, 'sandbox')).toMatchObject({ state: 'paid', order: 'paid', replacedBy: null, way: null });
  });

  it('tells a declined payment from an order that is being closed, and from one that has ended', async () => {
    const placed = await orderOf(1);
    const { paymentId: declined } = await at.payment(placed);
    await settle(at.provider, placed, declined, 'declined');
    expect(await pageOf(declined)).toMatchObject({ state: 'over', order: 'payable', replacedBy: null });
    const { paymentId } = await at.payment(placed);
    const whileClosing: View.PaymentPageView[] = [];
    jest.spyOn(at.provider, 'whileClosing').mockImplementation(async () => {
      whileClosing.push(await pageOf(paymentId, 'sandbox'));
    });
    await at.cancel(placed);
    expect(whileClosing[0]).toMatchObject({ state: 'over', order: 'closing', way: null });
    expect(await pageOf(paymentId)).toMatchObject({ state: 'over', order: 'ended' });
  });

  it('opens a payment again whose provider did not answer', async () => {
    const { paymentId } = await at.payment(await orderOf(1));
    second.away = true;
    expect(await use(paymentId, 'second')).toMatchObject({ code: 'UNAVAILABLE' });
    second.away = false;
    const next = (await pageOf(paymentId)).replacedBy!;
    expect((await pageOf(next, 'second')).way).toEqual({ kind: 'address', url: `http://provider.example/${next}` });
  });
});

describe('the description of a payment', () => {
  /** The descriptions that the provider gets in a start that fails, in its retry, and when the order is cancelled. */
  async function descriptionsOf(placed: Placed, afterFailure?: () => Promise<unknown>): Promise<unknown[]> {
    const calls = [jest.spyOn(at.provider, 'open'), jest.spyOn(at.provider, 'close')];
    at.provider.away = true;
    await at.startPayment(placed);
    at.provider.away = false;
    await afterFailure?.();
    await at.payment(placed);
    await at.cancel(placed);
    const orders = calls.flatMap(({ mock }) => mock.calls.map(([order]) => order));
    return [...new Set(orders.filter(({ orderId }) => orderId === placed.rid).map(({ description }) => description))];
  }

  it('names shop and goods, and is the same in every call', async () => {
    const rename = (name: string) =>
      at.database.query(`UPDATE sale SET shop_name = $1 WHERE sale_id = 'lights'`, [name]);
    const descriptions = await descriptionsOf(await orderOf(2, 1), () => rename('Another name'));
    await rename('Hearth & Home');
    expect(descriptions).toEqual(['Hearth & Home: Lamp ×2, 茶杯']);
  });

  it('has only the goods if the shop has no profile, and at most 200 characters', async () => {
    expect(await descriptionsOf(await at.order())).toEqual(['Item']);
    expect(await descriptionsOf(await orderOf(1, 1, 1))).toEqual(['Hearth & Home: Lamp, 茶杯, '.padEnd(200, 'x')]);
  });

  it('stays absent for a payment that an earlier release has stored', async () => {
    const placed = await orderOf(1);
    await at.database.query(
      `INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state, expires_at)
       SELECT 'pay-earlier', sale_id, rid, 'sandbox', amount, currency, 'STARTING', pay_by FROM orders WHERE rid = $1`,
      [placed.rid],
    );
    expect(await descriptionsOf(placed)).toEqual([undefined]);
  });
});
