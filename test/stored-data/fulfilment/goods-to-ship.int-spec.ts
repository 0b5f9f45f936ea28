import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { itemId, type Actor, type RequestOf, type OrderDocumentView, type SaleDocument } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { callOf, eventually, startService, type RunningService } from '@floodgate/platform/testing';
import { AppModule } from '../../../apps/fulfilment/src/app.module.js';
import { ShipmentDoubts } from '../../../apps/fulfilment/src/parcel/shipment-doubts.js';
import { ListRepair } from '../../../apps/fulfilment/src/sold-orders/list-repair.js';
import { SoldOrderStore } from '../../../apps/fulfilment/src/sold-orders/sold-order.store.js';
import { recipientKeys } from '../../../apps/fulfilment/src/support/start-fulfilment.js';
import { OrderHarness } from '../../../apps/order/src/support/order-harness.js';

jest.setTimeout(60_000);
const patienceMs = 20_000;

let orders: OrderHarness;
let fulfilment: RunningService;
let database: Database;
beforeAll(async () => {
  orders = await OrderHarness.start();
  fulfilment = await startService(
    ({ DATABASE_URL }) => AppModule.with({ DATABASE_URL, RECIPIENT_KEYS: recipientKeys }),
    undefined,
    orders.service.place,
  );
  database = fulfilment.get(Database);
}, 120_000);
afterAll(async () => {
  await fulfilment?.stop();
  await orders?.stop();
});

const actor = { accountId: 'm-1', roles: ['merchant'] };
const toShip = { state: 'PAID', delivery: 'open' } as const;

type Filters = Partial<Omit<RequestOf<'listSoldOrders'>['query'], 'cursor'>> & {
  actor?: Actor;
  cursor?: string | null;
};

async function page({ actor: caller = actor, ...filters }: Filters) {
  const response = await orders.service.client.request(
    'listSoldOrders',
    callOf({ actor: caller, query: { limit: 100, ...filters } }),
  );
  if (!response.ok) throw new Error(response.detail);
  return response.value;
}
const listed = async (filters: Filters) => (await page(filters)).items.map(({ id }) => id);
const documentOf = async (rid: string) => (await page({ search: rid })).items[0] as OrderDocumentView;

/** A sale of mugs. */
function saleOf(more: Partial<SaleDocument> = {}): Promise<SaleDocument> {
  const saleId = randomBytes(5).toString('hex');
  const item = { kind: 'goods', price: 250, listPrice: null, quota: 20, perAccount: null, imageUrl: null } as const;
  return orders.sale({ saleId, items: [{ ...item, itemId: itemId(saleId, 1), skuId: saleId, title: 'Mug' }], ...more });
}

/** A paid order of three mugs, which the list has. */
async function bought(sale: SaleDocument): Promise<string> {
  const one = orders.reserved(sale);
  const items = [{ itemId: sale.items[0]!.itemId, quantity: 3 }];
  await orders.database.transaction((tx) =>
    orders.purchaseService.place(tx, sale.saleId, 0, [{ ...one.reservation, items }]),
  );
  const { paymentId } = await orders.payment(one);
  orders.provider.settle(paymentId, 'captured');
  await orders.database.transaction(async (tx) => {
    await orders.purchaseService.markPaid(tx, sale.saleId, [one.rid]);
    await tx.query(`UPDATE payment SET state = 'CAPTURED', pays = true WHERE payment_id = $1`, [paymentId]);
  });
  await eventually(async () => expect(await listed({ saleId: sale.saleId })).toContain(one.rid), patienceMs);
  return one.rid;
}

async function move(
  step: RequestOf<'move-parcels'>['step'],
  parcel: RequestOf<'move-parcels'>['parcels'][number],
  more = {},
) {
  const moved = await orders.service.client.request('move-parcels', { actor, step, parcels: [parcel], ...more });
  return moved.ok ? moved.value.results[0] : moved;
}
const refund = (rid: string, more: Partial<RequestOf<'refund-order'>>) =>
  orders.service.client.request('refund-order', {
    actor,
    rid,
    key: rid,
    reason: 'called',
    ...more,
  });
/** Numbered or not. */
const eventsOf = async (rid: string): Promise<string[]> =>
  (
    await database.query<{ type: string }>(
      'SELECT type FROM event WHERE subject = $1 UNION ALL SELECT type FROM new_event WHERE subject = $1 ORDER BY 1',
      [rid],
    )
  ).map(({ type }) => type);

it('goods are to ship while they are owed, whatever the state, also in rows of an earlier release', async () => {
  const sale = await saleOf();
  const { saleId } = sale;
  const mug = sale.items[0]!.itemId;
  const counted = async (counts: object) =>
    expect(
      await orders.service.client.request('countSoldItems', callOf({ actor, path: { id: saleId } })),
    ).toMatchObject({
      value: { items: [counts] },
    });
  const rid = await bought(sale);
  await eventually(() => counted({ sold: 3, open: 3, refunded: 0 }), patienceMs);
  await refund(rid, { items: [{ itemId: mug, quantity: 1 }] });
  await eventually(() => counted({ sold: 2, open: 2, refunded: 1 }), patienceMs);
  await eventually(async () => expect((await documentOf(rid)).money.returned.amount).toBe(250), patienceMs);

  // As if the order had got voucher codes, and an earlier release had listed it.
  const fulfil = `SET state = 'FULFILLED', version = version + 1`;
  await orders.database.query(`UPDATE orders ${fulfil} WHERE rid = $1`, [rid]);
  await database.query(
    `UPDATE sold_order ${fulfil}, lines = NULL, lines_version = -1, owes_goods = false WHERE rid = $1`,
    [rid],
  );
  await database.query('INSERT INTO recipient (rid, settled_at) VALUES ($1, now())', [rid]);
  const part = rid[saleId.length + 1]!;
  expect(await fulfilment.get(ListRepair).run(saleId, part, new AbortController().signal)).toBe(0);
  expect(await database.query('SELECT FROM recipient WHERE rid = $1 AND settled_at IS NULL', [rid])).toHaveLength(1);
  const paidBeforeMs = Date.now() + 60_000;
  const { sums } = await orders.service.client.request('sum-sold-orders', { saleId, paidBeforeMs });
  expect(await fulfilment.get(SoldOrderStore).sums(saleId, paidBeforeMs)).toEqual(sums);
  expect(await page({ saleId, ...toShip, total: true })).toMatchObject({ items: [{ id: rid }], total: 1 });
  await counted({ sold: 2, open: 2, refunded: 1 });

  await orders.service.client.request(
    'handOverOrder',
    callOf({ actor, path: { id: rid }, body: { reference: 'till-1' } }),
  );
  await eventually(async () => expect(await listed({ saleId, ...toShip })).toEqual([]), patienceMs);
  expect(await documentOf(rid)).toHaveProperty('handedOverAt');
  for (const step of ['packed', 'shipped'] as const)
    expect(await move(step, { rid })).toMatchObject({ message: 'was handed over to its buyer' });
});

it('two requests ship an order at once, each parcel has its event, and none follows a refund', async () => {
  const rid = await bought(await saleOf());
  const ship = (trackingNumber: string) => move('shipped', { rid, trackingNumber, isFurther: true });
  expect(await Promise.all([ship('A'), ship('B')])).toEqual([{ result: 'moved' }, { result: 'moved' }]);
  const owing = 'SELECT FROM sold_order WHERE rid = $1 AND owes_goods';
  await eventually(async () => expect(await database.query(owing, [rid])).toEqual([]), patienceMs);
  expect(await eventsOf(rid)).toEqual(['order.paid', 'order.shipped', 'order.shipped']);

  expect(await refund(rid, { units: 'missing' })).toMatchObject({ ok: true });
  expect(await ship('C')).toMatchObject({ message: expect.stringMatching(/refunded/) });
  expect(await move('delivered', { rid })).toEqual({ result: 'moved' });
});

it('the order service takes back a parcel that was announced before a crash', async () => {
  const rid = await bought(await saleOf());
  const doubts = fulfilment.get(ShipmentDoubts);
  await doubts.announce(new Map([[rid, 1]]), true);
  expect((await documentOf(rid)).lines).toMatchObject([{ out: 3 }]);
  await doubts.add(database, [rid], 0);
  await eventually(async () => expect((await documentOf(rid)).lines).toMatchObject([{ owed: 3 }]), patienceMs);
});

it('one run clears the doubts about more orders than fit in a request', async () => {
  const { saleId } = await saleOf();
  const rids = Array.from({ length: 850 }, (_, index) => `${saleId}.${String(index).padStart(22, '0')}`);
  const doubts = fulfilment.get(ShipmentDoubts);
  await doubts.add(database, rids, 0);
  // The first call may only join a run that began before the doubts.
  await fulfilment.runJob('shipment-doubts');
  await fulfilment.runJob('shipment-doubts');
  expect(await database.query('SELECT FROM shipment_doubt WHERE starts_with(rid, $1)', [saleId])).toEqual([]);
});

it('an order without an address is named or held back, and its buyer can give the address once', async () => {
  const sale = await saleOf();
  const rid = await bought(sale);
  const { client, publisher } = orders.service;
  await publisher.publish('sale.changed', { saleId: sale.saleId, version: 9, state: 'ARMED', recipient: 'address' });
  await eventually(
    async () => expect(await listed({ saleId: sale.saleId, recipient: 'missing' })).toEqual([rid]),
    patienceMs,
  );
  const text = 'has no address yet';
  expect(await move('shipped', { rid }, { needsAddress: true })).toEqual({
    result: 'refused',
    message: text,
    reason: 'parcel-has-no-address',
  });
  expect(await move('packed', { rid })).toEqual({
    result: 'moved',
    warning: text,
    reason: 'parcel-has-no-address',
  });
  const give = () => client.request('set-recipient', { rid, recipient: { name: 'Ann' }, isReplaceable: false });
  expect([await give(), await give()]).toMatchObject([{ ok: true }, { ok: false }]);
});

it('orders that wait for their pickup are listed by their state and found by name, only for their merchant', async () => {
  const sale = await saleOf({ collectByMs: Date.now() + 3_600_000 });
  const first = await orders.order(sale);
  const second = await orders.order(sale);
  await orders.order(await saleOf());
  const one = await page({ state: 'ORDERED', limit: 1, total: true });
  const other = await page({ state: 'ORDERED', limit: 1, cursor: one.nextCursor });
  expect([one.total, other.nextCursor]).toEqual([2, null]);
  expect([...one.items, ...other.items].map(({ id }) => id).sort()).toEqual([first.rid, second.rid].sort());
  expect(await listed({ saleId: sale.saleId })).toEqual([]);

  const recipient = { name: 'Odile Abholer' };
  await orders.service.client.request('set-recipient', { rid: first.rid, recipient, isReplaceable: false });
  for (const search of ['abholer', first.accountId]) expect(await listed({ search })).toEqual([first.rid]);
  expect(await listed({ state: 'ORDERED', actor: { ...actor, accountId: 'm-2' } })).toEqual([]);
});
