import { randomUUID } from 'node:crypto';
import { itemId, type Actor, type RequestOf, type SaleDocument, type Shipping } from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { PostgresRecordsStore } from '../../../records/reconcile/postgres-records.store.js';
import { SaleStore } from '../../../stock/sale/sale.store.js';
import { accepted } from '../../../support/accepted.js';
import { currency, type OrderHarness, type Placed } from '../../../support/order-harness.js';
import { linesOf, payOrder, SaleExportHarness, type Export } from '../../../support/sale-export-harness.js';

let harness: SaleExportHarness;
let at: OrderHarness;
beforeAll(async () => {
  harness = await SaleExportHarness.start();
  at = harness.at;
}, 60_000);
afterAll(() => harness.stop());

const money = (amount: number) => ({ amount, currency });
const terms: Shipping = { fee: money(390), freeFrom: money(1_000), countries: null };
const offers = [
  { name: 'cup', kind: 'goods', price: 250 },
  { name: 'sticker', kind: 'goods', price: 0 },
  { name: 'ticket', kind: 'voucher', price: 500 },
] as const;
type Basket = Partial<Record<(typeof offers)[number]['name'], number>>;

function saleWith(shipping: Shipping, more: Partial<SaleDocument> = {}): Promise<SaleDocument> {
  const saleId = randomUUID().slice(0, 8);
  const items = offers.map(({ name, ...offer }, index) => ({
    itemId: itemId(saleId, index + 1),
    skuId: `${name}-${saleId}`,
    title: name,
    ...offer,
    imageUrl: null,
    listPrice: null,
    quota: 50,
    perAccount: null,
  }));
  return at.sale({ saleId, items, shipping, ...more });
}

const itemsOf = ({ saleId }: { saleId: string }, basket: Basket) =>
  offers.flatMap(({ name }, index) =>
    basket[name] ? { itemId: itemId(saleId, index + 1), quantity: basket[name] } : [],
  );

async function order(sale: SaleDocument, basket: Basket): Promise<Placed> {
  const placed = at.reserved(sale);
  placed.reservation.items = itemsOf(sale, basket);
  await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [placed.reservation]));
  return placed;
}

async function paid(sale: SaleDocument, basket: Basket): Promise<Placed> {
  const placed = await order(sale, basket);
  await payOrder(at, placed);
  return placed;
}

const actor: Actor = { accountId: 'o-1', roles: ['operator'] };
type RefundRequest = Pick<RequestOf<'refund-order'>, 'amount' | 'items' | 'units' | 'shipping'>;
const refund = ({ rid }: Placed, request: RefundRequest, key: string = randomUUID()) =>
  at.service.client.request('refund-order', { actor, rid, key, reason: 'late', ...request });
const documentOf = async ({ rid }: Placed) =>
  (await at.service.client.request('describe-orders', { rids: [rid], actor: null })).orders[0]!;
const returned = (placed: Placed, amount: number) =>
  eventually(async () => expect((await documentOf(placed)).money.returned).toEqual(money(amount)), 20_000);
const errorsOf = async ({ saleId }: { saleId: string }) =>
  (await at.service.get(PostgresRecordsStore).read(saleId))!.errors;

describe('the shipping fee', () => {
  it('is charged once for an order with goods, unless its items reach the threshold', async () => {
    const sale = await saleWith(terms);
    await at.service.client.request('import-codes', {
      importId: randomUUID(),
      chunk: 0,
      actor: { accountId: sale.merchantId, roles: ['merchant'] },
      saleId: sale.saleId,
      itemId: itemsOf(sale, { ticket: 1 })[0]!.itemId,
      codes: ['first', 'second'],
    });
    const baskets: Basket[] = [
      { cup: 3, sticker: 1 },
      { cup: 4 },
      { cup: 2, ticket: 1 },
      { ticket: 1 },
      { sticker: 1 },
    ];
    const all = baskets.map((basket) => ({ ...at.reserved(sale).reservation, items: itemsOf(sale, basket) }));
    await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, all));
    const rows = await Promise.all(all.map((one) => at.row(one)));
    expect(rows.map(({ state, amount, shipping }) => `${state} ${amount} ${shipping}`)).toEqual([
      ...['PENDING 1140 390', 'PENDING 1000 0', 'PENDING 1000 0', 'PENDING 500 null', 'PENDING 390 390'],
    ]);
    expect(await errorsOf(sale)).toEqual([]);
    const change = at.database.query('UPDATE orders SET shipping = 1 WHERE rid = $1', [rows[0]!.rid]);
    await expect(change).rejects.toThrow('does not change');
  });

  it('follows the price that an order has', async () => {
    const sale = await saleWith(terms);
    const { saleId, items } = sale;
    const before = await paid(sale, { cup: 4 });
    const prices = [{ itemId: items[0]!.itemId, price: 240, listPrice: null, fromMs: Date.now() }];
    await at.database.transaction((tx) =>
      at.service.get(SaleStore).change(tx, { saleId, version: 5, state: 'ARMED', prices }),
    );
    await eventually(async () => expect((await at.row(await order(sale, { cup: 1 }))).amount).toBe(630));
    const after = await paid(sale, { cup: 4 });
    expect(await Promise.all([before, after].map(documentOf))).toMatchObject([
      { amount: money(1_000), shipping: money(0) },
      { amount: money(1_350), shipping: money(390), payments: [{ amount: money(1_350) }] },
    ]);
    expect(await harness.findingsOf(await harness.exported(saleId))).toBe('');
  });

  it('is refunded only once, also by requests at the same moment', async () => {
    const placed = await paid(await saleWith(terms), { cup: 3 });
    const key = randomUUID();
    const items = itemsOf(placed, { cup: 1 });
    expect(accepted(await refund(placed, { items }, key)).refund.amount).toEqual(money(250));
    expect(await refund(placed, { items, shipping: true }, key)).toMatchObject({ code: 'IDEMPOTENCY_KEY_REUSED' });
    const responses = await Promise.all([1, 2].map(() => refund(placed, { shipping: true })));
    expect(responses.map((one) => (one.ok ? String(one.value.refund.amount.amount) : one.detail)).toSorted()).toEqual([
      '390',
      "This order's shipping fee has already been refunded.",
    ]);
    await returned(placed, 640);
    const { state, refunds } = await documentOf(placed);
    expect([state, refunds.map(({ shipping }) => shipping)]).toEqual(['PAID', [undefined, money(390)]]);
    const parts = () => at.service.heard.filter(({ name }) => name === 'order.part-refunded').map(({ body }) => body);
    await eventually(() => expect(JSON.stringify(parts())).toContain('"items":null,"shipping":390'));
    const report = accepted(await at.service.client.request('get-sale-report', { actor, saleId: placed.saleId }));
    expect(report).toMatchObject({ amount: money(1_140), shipping: money(390), refunded: money(640) });
  });

  it('cannot be refunded if it was not charged, and is a part of a whole refund', async () => {
    const sale = await saleWith(terms);
    const free = await paid(sale, { cup: 4 });
    const whole = await paid(sale, { cup: 1 });
    expect(await refund(free, { shipping: true })).toMatchObject({ detail: 'This order has no shipping fee.' });
    expect(accepted(await refund(whole, { units: 'sell' })).refund.amount).toEqual(money(640));
  });

  it('ends the order with its refund only if no unit is left', async () => {
    const sale = await saleWith(terms);
    const gift = await paid(sale, { sticker: 1 });
    const cup = await paid(sale, { cup: 1 });
    expect(accepted(await refund(gift, { shipping: true })).refund.units).toBeUndefined();
    expect(accepted(await refund(cup, { items: itemsOf(sale, { cup: 1 }), shipping: true })).refund.units).toBe('sell');
    await Promise.all([returned(gift, 390), returned(cup, 640)]);
    expect(await documentOf(gift)).toMatchObject({ state: 'PAID', lines: [{ owed: 1 }] });
    await eventually(async () => expect(await at.state(cup)).toBe('CLOSED cancelled-by-buyer'));
    expect(await harness.findingsOf(await harness.exported(sale.saleId))).toBe('');
  });
});

describe('the proof of a sale with shipping', () => {
  let from: string;
  beforeAll(async () => {
    const sale = await saleWith(terms);
    await paid(sale, { cup: 1 });
    from = await harness.exported(sale.saleId);
  });

  it('is accepted by the verifier', async () => {
    expect(await harness.findingsOf(from)).toBe('');
  });

  it.each<[string, (made: Export) => unknown, string]>([
    ['a wrong fee', ({ orders }) => (orders[0]!['shipping'] = 100), "fee of 100, by the sale's terms it is 390"],
    ['other terms', ({ certificate }) => (certificate['policy'].shipping.freeFrom = 250), 'its units cost 250'],
    ['too much refunded', ({ payments }) => (payments[0]!['shippingRefunded'] = 780), '780 of it went back'],
    ['a refund without money', ({ payments }) => (payments[0]!['shippingRefunded'] = 390), 'only 0 went back'],
  ])('is rejected with %s', async (_, change, finding) => {
    expect(await harness.findingsOf(harness.forged(change, { from }))).toContain(finding);
  });

  it('has no fee if the sale only limits its countries', async () => {
    const sale = await saleWith({ fee: money(0), freeFrom: null, countries: ['DE'] });
    await paid(sale, { cup: 1 });
    const dir = await harness.exported(sale.saleId);
    expect(await harness.findingsOf(dir)).toBe('');
    expect(linesOf(dir, 'orders.ndjson')[0]).not.toHaveProperty('shipping');
  });

  it('is broken in the audit if a fee is not that of the terms, or was refunded twice', async () => {
    const placed = await paid(await saleWith(terms), { cup: 2 });
    for (const request of [{ shipping: true }, { amount: money(1) }]) accepted(await refund(placed, request));
    await at.database.query('UPDATE refund SET shipping = amount WHERE rid = $1', [placed.rid]);
    const raised = JSON.stringify({ ...terms, fee: money(400) });
    await at.database.query('UPDATE sale SET shipping = $2 WHERE sale_id = $1', [placed.saleId, raised]);
    expect(await errorsOf(placed)).toEqual([
      `${placed.rid}: the shipping fee is 390, by the terms 400`,
      `${placed.rid}: 391 of a shipping fee of 390 were refunded, in 2 refunds`,
    ]);
  });
});
