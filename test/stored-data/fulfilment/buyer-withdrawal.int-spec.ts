import { randomBytes, randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import {
  itemId,
  type RequestOf,
  type OrderDocumentView,
  type SaleDocument,
  type ShopTerms,
} from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { callOf, eventually, startService, type RunningService } from '@floodgate/platform/testing';
import { AppModule } from '../../../apps/fulfilment/src/app.module.js';
import { columnNames, rowsOf } from '../../../apps/fulfilment/src/export/order-rows.js';
import { recipientKeys } from '../../../apps/fulfilment/src/support/start-fulfilment.js';
import { PersonStore } from '../../../apps/order/src/records/person/person.store.js';
import { unfinishedOrders } from '../../../apps/order/src/records/unfinished-orders.js';
import { ShopTermsConsumer } from '../../../apps/order/src/stock/sale/shop-terms.consumer.js';
import { OrderHarness } from '../../../apps/order/src/support/order-harness.js';

jest.setTimeout(60_000);
const patienceMs = 10_000;

let orders: OrderHarness;
let fulfilment: RunningService;
beforeAll(async () => {
  orders = await OrderHarness.start();
  fulfilment = await startService(
    ({ DATABASE_URL }) => AppModule.with({ DATABASE_URL, RECIPIENT_KEYS: recipientKeys }),
    undefined,
    orders.service.place,
  );
}, 120_000);
afterAll(async () => {
  await fulfilment?.stop();
  await orders?.stop();
});

const first = { url: 'https://shop.example/terms', version: '2026-11' };
const client = () => orders.service.client;
const merchantOf = ({ merchantId }: SaleDocument) => ({ accountId: merchantId, roles: ['merchant'] });

function saveTerms({ merchantId }: SaleDocument, terms: ShopTerms | null, savedAtMs: number): Promise<void> {
  const body = { merchantId, terms, savedAtMs };
  return orders.service
    .get(ShopTermsConsumer)
    .note([{ name: 'shop.saved', body, messageId: randomUUID(), attempt: 1, occurredAtMs: savedAtMs }]);
}

/** A sale of mugs and plates, of a merchant of its own. */
async function saleWith(terms: ShopTerms | null = first): Promise<SaleDocument> {
  const saleId = randomBytes(5).toString('hex');
  const item = { kind: 'goods', price: 250, listPrice: null, quota: 20, perAccount: null, imageUrl: null } as const;
  const items = ['Mug', 'Plate'].map((title, at) => ({
    ...item,
    itemId: itemId(saleId, at + 1),
    skuId: saleId + title,
    title,
  }));
  const sale = await orders.sale({ saleId, merchantId: `m-${saleId}`, items });
  await saveTerms(sale, terms, 1);
  return sale;
}

/** An order of two mugs and a plate. */
async function ordered(sale: SaleDocument, accountId: string = randomUUID()) {
  const one = orders.reserved(sale);
  const mug = sale.items[0]!.itemId;
  const plate = sale.items[1]!.itemId;
  const items = [
    { itemId: mug, quantity: 2 },
    { itemId: plate, quantity: 1 },
  ];
  await orders.database.transaction((tx) =>
    orders.purchaseService.place(tx, sale.saleId, 0, [{ ...one.reservation, accountId, items }]),
  );
  return { ...one, accountId, mug, plate, actor: merchantOf(sale) };
}
type Ordered = Awaited<ReturnType<typeof ordered>>;

async function bought(sale: SaleDocument): Promise<Ordered> {
  const one = await ordered(sale);
  const { paymentId } = await orders.payment(one);
  orders.provider.settle(paymentId, 'captured');
  await orders.database.transaction(async (tx) => {
    await orders.purchaseService.markPaid(tx, sale.saleId, [one.rid]);
    await tx.query(`UPDATE payment SET state = 'CAPTURED', pays = true WHERE payment_id = $1`, [paymentId]);
  });
  return one;
}

type Declaration = RequestOf<'declareBuyerWithdrawal'>['body'] & { accountId?: string; key?: string };

const withdraw = (order: Ordered, { accountId = order.accountId, key = randomUUID(), ...body }: Declaration = {}) =>
  client().request(
    'declareBuyerWithdrawal',
    callOf({
      actor: { accountId, roles: ['buyer'] },
      path: { id: order.rid },
      headers: { 'idempotency-key': key },
      body,
    }),
  );
const refund = ({ rid, actor }: Ordered, more: Partial<RequestOf<'refund-order'>>) =>
  client().request('refund-order', { actor, rid, key: randomUUID(), reason: 'withdrawn', ...more });
const documentOf = async ({ rid }: Ordered): Promise<OrderDocumentView> =>
  (await client().request('describe-orders', { rids: [rid], actor: null })).orders[0]!;
const statesOf = async (order: Ordered) => (await documentOf(order)).buyerWithdrawals?.map(({ state }) => state);
async function listed(
  { actor }: Ordered,
  filters: Partial<RequestOf<'listSoldOrders'>['query']> = { buyerWithdrawal: 'open' },
) {
  const response = await client().request('listSoldOrders', callOf({ actor, query: { limit: 100, ...filters } }));
  return response.ok ? response.value.items.map(({ id }) => id) : response;
}
const inList = (order: Ordered) =>
  eventually(async () => expect(await listed(order, {})).toContain(order.rid), patienceMs);
const cellsOf = async (order: Ordered, ...names: string[]) =>
  rowsOf(await documentOf(order)).map((row) => names.map((name) => row[columnNames.indexOf(name)]));

describe('the terms of an order', () => {
  it('are those of its shop when it was made, whatever the sequence of the messages', async () => {
    const sale = await saleWith();
    const early = await ordered(sale);
    await saveTerms(sale, { url: 'https://shop.example/new' }, 3);
    await saveTerms(sale, { url: 'https://shop.example/outdated' }, 2);
    const late = await ordered(sale);
    const ofPartner = await ordered(sale, 'partner:city:abc');
    await saveTerms(sale, null, 4);
    const all = await Promise.all([early, late, ofPartner, await ordered(sale)].map(documentOf));
    expect(all.map(({ terms }) => terms)).toEqual([first, { url: 'https://shop.example/new' }, undefined, undefined]);
    expect((await cellsOf(early, 'terms', 'terms version'))[0]).toEqual([first.url, first.version]);
  });
});

describe("a buyer's withdrawal", () => {
  it('is declared once, moves nothing, and reaches the merchant', async () => {
    const sale = await saleWith();
    const order = await bought(sale);
    const other = await bought(sale);
    const { rid, mug, plate, actor } = order;
    await Promise.all([inList(order), inList(other)]);
    const row = await orders.row(order);
    const entries = await orders.entries(order);
    const request = { key: 'k', items: [{ itemId: mug, quantity: 1 }], reason: 'Too small' };
    const responses = await Promise.all([withdraw(order, request), withdraw(order, request)]);
    const buyerWithdrawals = [
      { number: 1, state: 'open', items: request.items, reason: request.reason, answeredAt: null },
    ];
    const withdrawable = [mug, plate].map((id) => ({ itemId: id, quantity: 1 }));
    expect(responses).toMatchObject(responses.map(() => ({ value: { buyerWithdrawals, withdrawable } })));
    expect(await withdraw(order, { key: 'k' })).toMatchObject({ code: 'IDEMPOTENCY_KEY_REUSED' });
    await withdraw(order);
    expect(await withdraw(order)).toMatchObject({ value: { buyerWithdrawals: [{}, { items: withdrawable }] } });
    expect([await orders.row(order), await orders.entries(order)]).toEqual([row, entries]);
    expect(await documentOf(order)).toMatchObject({ refunds: [], lines: [{ owed: 2 }, { owed: 1 }] });

    expect(await listed(order)).toEqual([rid]);
    expect(await listed(order, { buyerWithdrawal: 'open', search: other.rid })).toEqual([]);
    expect((await cellsOf(order, 'buyer withdrawal', 'units withdrawn'))[0]).toEqual([
      'open',
      { digits: '2', decimals: 0 },
    ]);
    const events = `SELECT FROM (SELECT type, subject FROM event UNION ALL SELECT type, subject FROM new_event) AS e
      WHERE subject = $1 AND type = 'order.buyer-withdrew'`;
    await eventually(
      async () => expect(await fulfilment.get(Database).query(events, [rid])).toHaveLength(2),
      patienceMs,
    );
    expect(JSON.stringify(await client().request('tell-order', { actor, rid }))).toContain(
      'purchase of 1 x Mug: Too small',
    );
    const parcels = [{ rid }, { rid: other.rid }];
    expect(await client().request('move-parcels', { actor, step: 'shipped', parcels, despiteHold: true })).toEqual({
      ok: true,
      value: {
        results: [
          { result: 'moved', warning: 'has an open buyer withdrawal', reason: 'parcel-buyer-withdrew' },
          { result: 'moved' },
        ],
      },
    });
  });

  it('holds its order back from shipping, also in the preview', async () => {
    const sale = await saleWith();
    const order = await bought(sale);
    const other = await bought(sale);
    await Promise.all([inList(order), inList(other)]);
    await withdraw(order, { items: [{ itemId: order.mug, quantity: 1 }] });
    const parcels = [{ rid: order.rid }, { rid: other.rid }];
    const ship = (more: Partial<RequestOf<'move-parcels'>>) =>
      client().request('move-parcels', { actor: order.actor, step: 'shipped', parcels, ...more });
    const text = expect.stringContaining('has an open buyer withdrawal');
    expect(await ship({ isPreview: true, despiteWithdrawal: true })).toMatchObject({
      value: { results: [{ result: 'moved', warning: text }, {}] },
    });
    const results = [{ result: 'refused', message: text, reason: 'parcel-held-back' }, { result: 'moved' }];
    for (const isPreview of [true, false]) expect(await ship({ isPreview })).toEqual({ ok: true, value: { results } });
    // A withdrawal can arrive after fulfilment has looked for one.
    const late = await client().request('note-shipments', {
      rids: [order.rid],
      isShipped: true,
      respectsWithdrawals: true,
    });
    expect(late).toEqual({ refused: [{ rid: order.rid, state: 'BUYER_WITHDREW' }] });
    expect((await documentOf(order)).lines).toMatchObject([{ out: 0 }, { out: 0 }]);
  });

  it('stops a hand-over, unless the goods have already left', async () => {
    const order = await bought(await saleWith());
    await withdraw(order);
    const handOver = (despiteHold: boolean) =>
      client().request(
        'handOverOrder',
        callOf({ actor: order.actor, path: { id: order.rid }, body: { reference: 'till-1', despiteHold } }),
      );
    expect(await handOver(false)).toMatchObject({ code: 'INVALID_TRANSITION', reason: 'order-buyer-withdrew' });
    expect((await documentOf(order)).lines).toMatchObject([{ out: 0 }, { out: 0 }]);
    expect(await handOver(true)).toMatchObject({ value: { warning: expect.stringContaining('has withdrawn') } });
  });

  it('is refused for other orders and units than those that the buyer has bought under terms', async () => {
    const sale = await saleWith();
    const order = await bought(sale);
    const units = (id: string, quantity: number) => ({ itemId: id, quantity });
    const responses = [
      await withdraw(order, { accountId: 'stranger' }),
      await withdraw(await ordered(sale)),
      await withdraw(await bought(await saleWith(null))),
      await withdraw(order, { items: [units(order.mug, 3)] }),
      await withdraw(order, { items: [units('other-1', 1)] }),
      await withdraw(order, { items: [units(order.mug, 2), units(order.mug, 2)] }),
    ];
    await refund(order, { units: 'sell' });
    expect([...responses, await withdraw(order)].map((response) => response.ok || response.detail)).toEqual([
      'There is no such order.',
      expect.stringContaining('not paid'),
      expect.stringContaining('no terms'),
      expect.stringContaining('Only 2 of'),
      expect.stringContaining('has no item'),
      expect.stringContaining('listed twice'),
      expect.stringContaining('already been refunded'),
    ]);
    expect(await statesOf(order)).toBeUndefined();
  });

  it('is settled by a refund of its own units or of the whole order', async () => {
    const order = await bought(await saleWith());
    await inList(order);
    const items = [{ itemId: order.mug, quantity: 1 }];
    await refund(order, { items });
    await withdraw(order, { items });
    await refund(order, { amount: { amount: 10, currency: 'GBP' } });
    expect([await statesOf(order), await listed(order)]).toEqual([['open'], [order.rid]]);
    await refund(order, { items });
    expect([await statesOf(order), await listed(order)]).toEqual([['refunded'], []]);
    await withdraw(order);
    expect(await statesOf(order)).toEqual(['refunded', 'open']);
    await refund(order, { units: 'sell' });
    expect([await statesOf(order), await listed(order)]).toEqual([['refunded', 'refunded'], []]);
  });

  it('keeps its order from being erased or purged until it is answered, and then loses its reason', async () => {
    const order = await bought(await saleWith());
    const { rid, actor, saleId } = order;
    await client().request('handOverOrder', callOf({ actor, path: { id: rid }, body: { reference: 'till-1' } }));
    await withdraw(order, { reason: 'My husband has one' });
    expect(await unfinishedOrders(orders.database, 'sale_id', saleId)).toEqual([rid]);
    const respond = (number: number, by = actor) =>
      client().request('answerBuyerWithdrawal', callOf({ actor: by, path: { id: rid }, body: { number } }));
    expect(await respond(1, { ...actor, accountId: 'stranger' })).toMatchObject({ code: 'NOT_FOUND' });
    expect(await respond(2)).toMatchObject({ code: 'NOT_FOUND' });
    const responded = await respond(1);
    expect(responded).toMatchObject({ value: { buyerWithdrawals: [{ state: 'answered' }] } });
    expect(await respond(1)).toEqual(responded);
    expect(await unfinishedOrders(orders.database, 'sale_id', saleId)).toEqual([]);

    await orders.database.query(`UPDATE sale SET state = 'ENDED' WHERE sale_id = $1`, [saleId]);
    await orders.database.query(`UPDATE orders SET updated_at = updated_at - interval '2 minutes' WHERE rid = $1`, [
      rid,
    ]);
    const persons = orders.service.get(PersonStore);
    const buyer = await persons.find(order.accountId);
    expect(JSON.stringify(await persons.read(buyer))).toContain('My husband has one');
    expect(await persons.erase(buyer, `person-${'a'.repeat(32)}`)).toHaveProperty('kept');
    expect((await documentOf(order)).buyerWithdrawals).toMatchObject([{ state: 'answered', reason: null }]);
  });
});
