import { randomUUID } from 'node:crypto';
import type { OrderEvent, RequestOf } from '@floodgate/contracts';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { isFinishedSql } from '../../purchase/order/order-lines-sql.js';
import { compareStatement } from '../../records/reconcile/compare-statement.js';
import { PostgresRecordsStore } from '../../records/reconcile/postgres-records.store.js';
import { accepted } from '../../support/accepted.js';
import { currency, price, type OrderHarness, type Placed } from '../../support/order-harness.js';
import { SaleExportHarness } from '../../support/sale-export-harness.js';
import { SaleWithdrawalStore } from '../closing/sale-withdrawal/sale-withdrawal.store.js';
import { OutsideMoneyStore } from '../money-records/outside-money.store.js';
import { OutsideProvider } from '../provider/outside-provider.js';
import { ProviderStatement, type StatementPayment } from '../provider/provider-statement.js';
import type { MoneyReport } from './reported-refund.store.js';

let exporter: SaleExportHarness;
let at: OrderHarness;
beforeAll(async () => {
  exporter = await SaleExportHarness.start(undefined, undefined, (database) => [
    new OutsideProvider(new OutsideMoneyStore(database)),
  ]);
  at = exporter.at;
}, 60_000);
afterAll(() => exporter.stop());

type Lamps = Placed & { skuId: string };
type Fields = Partial<MoneyReport>;

const actor = { accountId: 'm-1', roles: ['merchant'] };
const total = 3 * price;
const money = (amount: number) => ({ amount, currency });
const yen = (amount: number) => ({ amount, currency: 'JPY' });
const lamps = ({ skuId }: Lamps, quantity: number) => [{ skuId, quantity }];

const send = ({ rid }: Placed, fields: Fields) =>
  at.service.client.request(
    'reportMoney',
    callOf({ actor, path: { id: rid }, body: { state: 'refunded', reference: 'web-1', ...fields } }),
  );
const report = async (order: Placed, fields: Fields = {}) => accepted(await send(order, fields));
const documentOf = async ({ rid }: Placed) =>
  (await at.service.client.request('describe-orders', { rids: [rid], actor: null })).orders[0]!;

/** Three of a sale's ten lamps. */
async function ordered(terms: Parameters<OrderHarness['sale']>[0] = {}): Promise<Lamps> {
  const sale = await at.sale(terms);
  const placed = at.reserved(sale);
  placed.reservation.items = [{ ...placed.reservation.items[0]!, quantity: 3 }];
  await at.database.transaction((tx) => at.purchaseService.place(tx, placed.saleId, 0, [placed.reservation]));
  return { ...placed, skuId: sale.items[0]!.skuId };
}

async function paid(fields: Fields = {}): Promise<Lamps> {
  const order = await ordered();
  await report(order, { state: 'captured', ...fields });
  return order;
}

/** Staff request a refund, and this returns what the shop is asked to pay. */
async function requested(
  order: Placed,
  what: Pick<RequestOf<'refund-order'>, 'amount' | 'items' | 'units' | 'itemUnits'>,
) {
  const request = { actor, rid: order.rid, key: randomUUID(), reason: 'Goodwill', ...what };
  accepted(await at.service.client.request('refund-order', request));
  return eventually(async () => {
    const { refunds } = await report(order, { state: 'captured' });
    expect(refunds).toHaveLength(1);
    return refunds[0]!;
  });
}

/** The order's state, the money that has gone back and that still waits, and the sale's sold and free units. */
async function books(order: Placed) {
  const { state, money: figures } = await documentOf(order);
  const { sold, free } = await at.units(order);
  return { state, returned: figures.returned.amount, waiting: figures.waiting.amount, sold, free };
}

/** What reconciliation, the audit and the offline verifier object to. */
async function objections({ saleId, rid }: Placed): Promise<unknown[]> {
  const records = await at.service.get(PostgresRecordsStore).read(saleId);
  const statement = await at.service.get(ProviderStatement).payments(saleId);
  const findings = await exporter.findingsOf(await exporter.exported(saleId));
  const request = { path: { provider: 'outside' } };
  const settlement = await at.service.client.request('compareSettlement', callOf(request), { timeoutMs: 20_000 });
  return [
    ...accepted(settlement).differences.filter(({ orderId }) => orderId === rid),
    ...compareStatement(records!, statement as StatementPayment[]).errors,
    ...(findings ? [findings] : []),
  ];
}

const standing = { state: 'PAID', waiting: 0, sold: 3, free: 7 };
const ended = { state: 'RELEASED', returned: total, waiting: 0, sold: 0 };

describe('an order whose shop takes the payment', () => {
  const delivered = { state: 'FULFILLED', waiting: 0 };

  async function confirmed(): Promise<Lamps> {
    const order = await ordered({ payment: 'shop' });
    await report(order, { state: 'captured' });
    return order;
  }

  it('counts as delivered once it is paid, so cancelling the sale leaves it alone', async () => {
    const order = await confirmed();
    expect(await documentOf(order)).toMatchObject({ state: 'FULFILLED', lines: [{ out: 3, owed: 0 }] });
    const unfinished = `SELECT FROM orders o WHERE o.rid = $1 AND NOT ${isFinishedSql}`;
    expect(await at.database.query(unfinished, [order.rid])).toEqual([]);
    const withdrawals = at.service.get(SaleWithdrawalStore);
    expect(await withdrawals.open(order.saleId, '', 10)).toEqual([]);
    expect(await withdrawals.kept(order.saleId, '', 10)).toMatchObject([{ rid: order.rid }]);
  });

  it('returns the units that the shop reports as back in stock, and no others', async () => {
    const order = await confirmed();
    await report(order, { refundId: 'broken', items: lamps(order, 1) });
    expect(await books(order)).toEqual({ ...delivered, returned: price, sold: 2, free: 7 });
    await report(order, { refundId: 'unwanted', items: lamps(order, 1), units: 'sell' });
    expect(await books(order)).toEqual({ ...delivered, returned: 2 * price, sold: 1, free: 8 });
    await report(order, { units: 'sell' });
    await eventually(async () => expect(await books(order)).toEqual({ ...ended, free: 9 }));
    expect(await objections(order)).toEqual([]);
  });

  it.each([
    ['sell', 8],
    [undefined, 7],
  ] as const)('returns no unit when staff refund it, until the shop reports the refund: %s', async (units, free) => {
    const order = await confirmed();
    const { itemId } = order.reservation.items[0]!;
    const { id } = await requested(order, { items: [{ itemId, quantity: 1 }], itemUnits: 'sell' });
    expect(await books(order)).toMatchObject({ free: 7 });
    await report(order, { refundId: id, ...(units && { units }) });
    await report(order, { refundId: id, units: 'sell' });
    expect(await books(order)).toEqual({ ...delivered, returned: price, sold: 2, free });
    await report(order, { units: 'sell' });
    await eventually(async () => expect(await books(order)).toEqual({ ...ended, free: free + 2 }));
    expect(await objections(order)).toEqual([]);
  });

  it.each([
    ['sell', 10],
    [undefined, 7],
  ] as const)('leaves it to the report of a full refund that staff requested: %s', async (units, free) => {
    const order = await confirmed();
    const { id } = await requested(order, { units: 'sell' });
    await report(order, { refundId: id, ...(units && { units }) });
    await eventually(async () => expect(await books(order)).toEqual({ ...ended, free }));
    expect(await objections(order)).toEqual([]);
  });
});

describe('a free order that its shop delivers', () => {
  it.each([
    ['sell', 8, 10],
    ['missing', 7, 7],
  ] as const)('follows the choice of staff, since the shop has no refund to report: %s', async (units, one, all) => {
    const [lamp] = (await at.sale()).items;
    const order = await ordered({ payment: 'shop', items: [{ ...lamp!, itemId: `free-${units}`, price: 0 }] });
    const request = { actor, rid: order.rid, reason: 'Ordered by mistake' };
    const items = [{ itemId: order.reservation.items[0]!.itemId, quantity: 1 }];
    accepted(
      await at.service.client.request('refund-order', { ...request, key: randomUUID(), items, itemUnits: units }),
    );
    expect(await at.units(order)).toMatchObject({ sold: 2, free: one });
    accepted(await at.service.client.request('refund-order', { ...request, key: randomUUID(), units }));
    await eventually(async () => expect(await at.units(order)).toMatchObject({ sold: 0, free: all }));
    expect(await objections(order)).toEqual([]);
  });
});

describe("a shop's report of a refund", () => {
  it('books a part once, leaves the order and its units, and tells the buyer', async () => {
    const order = await paid();
    await Promise.all([1, 2, 3].map(() => report(order, { paid: money(200) })));
    expect(await books(order)).toEqual({ ...standing, returned: 200 });
    expect(await objections(order)).toEqual([]);
    const announced = () =>
      at.service.heard
        .flatMap(({ name, body }) => (name === 'order.part-refunded' ? (body as { orders: OrderEvent[] }).orders : []))
        .filter(({ rid }) => rid === order.rid);
    await eventually(() => expect(announced()).toMatchObject([{ part: { amount: 200 }, returned: 200 }]));
  });

  it("tells equal parts apart by the shop's IDs, and ends the order with the last of the money", async () => {
    const order = await paid();
    for (const refundId of ['a', 'b', 'a']) await report(order, { refundId, paid: money(100) });
    expect(await books(order)).toEqual({ ...standing, returned: 200 });
    await report(order, { refundId: 'c', paid: money(total) });
    expect(await books(order)).toEqual({ ...ended, free: 7 });
    expect(await objections(order)).toEqual([]);
  });

  it.each<[string, (order: Lamps) => Fields, object]>([
    ['writes off the units it names', (one) => ({ items: lamps(one, 1) }), { ...standing, returned: price, sold: 2 }],
    [
      'restocks the units it names, whatever it pays for them',
      (one) => ({ items: [...lamps(one, 2), { skuId: 'socks', quantity: 1 }], paid: money(100), units: 'sell' }),
      { ...standing, returned: 100, sold: 1, free: 9 },
    ],
    [
      'restocks all units of a partial refund',
      () => ({ paid: money(100), units: 'sell' }),
      { ...standing, returned: 100, sold: 0, free: 10 },
    ],
    [
      'restocks only the named units of a full refund',
      (one) => ({ items: lamps(one, 1), paid: money(total), units: 'sell' }),
      { ...ended, free: 8 },
    ],
    ['restocks no more than was ordered', (one) => ({ items: lamps(one, 5), units: 'sell' }), { ...ended, free: 10 }],
  ])('%s', async (_, fieldsOf, expected) => {
    const order = await paid();
    await report(order, fieldsOf(order));
    await report(order, fieldsOf(order));
    expect(await books(order)).toEqual(expected);
    expect(await objections(order)).toEqual([]);
  });

  it('waits for the capture that it has overtaken', async () => {
    const order = await ordered();
    const early = await report(order, { items: lamps(order, 1), units: 'sell' });
    expect(early).toMatchObject({ state: 'ORDERED', money: 'UNREPORTED' });
    await report(order, { state: 'captured', paid: money(300) });
    expect(await books(order)).toEqual({ ...standing, returned: 100, sold: 2, free: 8 });
    expect(await objections(order)).toEqual([]);
  });

  it('is no full refund if its ID is mistyped', async () => {
    const order = await paid();
    expect(await send(order, { refundId: 'shop-typo' })).toMatchObject({ code: 'INVALID_REQUEST' });
    expect(await books(order)).toEqual({ ...standing, returned: 0 });
  });
});

describe('a refund that staff have requested', () => {
  it('is answered by a report of its amount, so the shop is not asked twice', async () => {
    const order = await paid();
    const { id: refundId } = await requested(order, { amount: money(100) });
    expect((await report(order, { paid: money(100) })).refunds).toEqual([]);
    await report(order, { refundId });
    expect(await books(order)).toEqual({ ...standing, returned: 100 });
  });

  it('keeps waiting for what the shop has not paid yet', async () => {
    const order = await paid();
    const { id: refundId } = await requested(order, { units: 'sell' });
    expect((await report(order, { refundId, paid: money(200) })).refunds).toEqual([
      { id: refundId, amount: money(total - 200) },
    ]);
    await report(order, { refundId });
    expect(await books(order)).toEqual({ ...ended, free: 10 });
    expect(await objections(order)).toEqual([]);
  });

  it('takes its units once, even if the report repeats them', async () => {
    const order = await paid();
    const { id: refundId } = await requested(order, { items: [{ ...order.reservation.items[0]!, quantity: 1 }] });
    await report(order, { refundId, items: lamps(order, 1), units: 'sell' });
    expect(await books(order)).toEqual({ ...standing, returned: price, sold: 2, free: 8 });
  });

  it('restocks nothing that the shop reports as missing', async () => {
    const order = await paid();
    const { id: refundId } = await requested(order, { units: 'sell' });
    await report(order, { refundId, units: 'missing' });
    expect(await books(order)).toEqual({ ...ended, free: 7 });
    expect(await objections(order)).toEqual([]);
  });
});

describe('a payment in another currency', () => {
  it('is booked and refunded in that currency', async () => {
    const order = await paid({ paid: yen(1_201) });
    await report(order, { paid: yen(333) });
    expect(await documentOf(order)).toMatchObject({
      payments: [{ amount: yen(1_201) }],
      refunds: [{ amount: yen(333) }],
      money: { price: money(total), taken: yen(1_201), returned: yen(333), kept: yen(868) },
    });
    const { id: refundId, amount } = await requested(order, { units: 'sell' });
    expect(amount).toEqual(yen(868));
    await report(order, { refundId, paid: amount });
    expect(await books(order)).toEqual({ ...ended, returned: 1_201, free: 10 });
    expect(await objections(order)).toEqual([]);
  });

  it('can add its amount in a later report', async () => {
    const order = await paid();
    await report(order, { state: 'captured', paid: money(total) });
    await report(order, { state: 'captured', paid: yen(1_200) });
    expect((await documentOf(order)).money.taken).toEqual(yen(1_200));
  });

  it("is not what a refund in yen returns, whose amount isn't taken for the order's currency", async () => {
    const order = await paid();
    await report(order, { paid: yen(total) });
    expect(await documentOf(order)).toMatchObject({ state: 'PAID', refunds: [{ amount: yen(total) }] });
  });
});

it.each<[string, Fields, number]>([
  ['a refund of a part', { paid: money(100) }, total - 100],
  ['a higher amount', { state: 'captured', paid: money(total + 50) }, total + 50],
])('an ending order is refunded at once if its review has missed the report of %s', async (_, fields, owed) => {
  const order = await paid();
  await at.database.transaction(async (tx) => {
    await at.purchaseService.ending.begin(tx, order.saleId, [order.rid], 'sale-withdrawn');
    await tx.query(`UPDATE orders SET next_attempt_at = now() + interval '10 minutes' WHERE rid = $1`, [order.rid]);
  });
  await report(order, fields);
  const waiting = `SELECT amount::int FROM refund WHERE rid = $1 AND state = 'WAITING'`;
  await eventually(async () => expect(await at.database.query(waiting, [order.rid])).toEqual([{ amount: owed }]));
});
