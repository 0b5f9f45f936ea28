import type { Actor, ResponseOf } from '@floodgate/contracts';
import { callOf } from '@floodgate/platform/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { itemsOf, QueueFixture, type Cart } from '../../support/queue-fixture.js';
import { DemandController } from './demand.controller.js';

let at: PurchaseFixture;
let queues: QueueFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  queues = new QueueFixture(at);
});
beforeEach(() => publish(null));
afterAll(() => at.drop());

const merchant: Actor = { accountId: 'merchant', roles: ['merchant'] };
const gbp = (amount: number): { amount: number; currency: string } => ({ amount, currency: 'GBP' });
const publish = (sale: object | null): void => void (queues.answers['get-published'] = () => ({ sale }));
const demand = (id: string, actor = merchant): Promise<ResponseOf<'getSaleDemand'>> =>
  at.get(DemandController).get(callOf({ actor, path: { id } }));

function restock(
  id: string,
  cart: Cart,
  { dryRun = false, actor = merchant, items = itemsOf(id, cart) } = {},
): Promise<ResponseOf<'restockSale'>> {
  const body = { items, reason: 'Second delivery' };
  const headers = { 'idempotency-key': 'key' };
  return at.get(DemandController).restock(callOf({ actor, path: { id }, query: { dryRun }, headers, body }));
}

const soldOutSale = (more: object = {}, second: object = {}): Promise<string> =>
  at.sale({
    items: [
      { quota: 0, price: 179 },
      { quota: 0, price: 500, ...second },
    ],
    more: { state: 'ARMED', ...more },
  });

/** Corrects the first item's price to 179.00, after all entries so far. */
async function correctPrice(saleId: string): Promise<void> {
  await at.database.query(`UPDATE queue_entry SET made_at = made_at - interval '1 hour' WHERE sale_id = $1`, [saleId]);
  await queues.change(saleId, {
    prices: [{ itemId: `${saleId}-1`, price: 17_900, listPrice: null, fromMs: Date.now() - 1_000 }],
  });
}

async function settledOrders(saleId: string): Promise<string[]> {
  await queues.settle(saleId);
  const sql = `SELECT account_id || ' ' || amount AS text FROM orders WHERE sale_id = $1 ORDER BY number`;
  return (await at.database.query<{ text: string }>(sql, [saleId])).map(({ text }) => text);
}

describe('the demand', () => {
  it('is counted before the sale is armed', async () => {
    const items = [{ itemId: 'Early-1', kind: 'goods', price: 179, perAccount: null }];
    const terms = {
      opensAtMs: 4e12,
      closesAtMs: 5e12,
      limits: { perAccount: null, perIp: null },
      ridSecret: 'ab'.repeat(16),
    };
    publish({ saleId: 'Early', merchantId: 'merchant', version: 1, state: 'APPROVED', items, ...terms });
    await queues.put('Early', 'ann');
    expect(await at.get(DemandController).count({ saleId: 'Early' })).toEqual({ waiting: 1 });
    expect(accepted(await demand('Early')).items).toEqual([{ itemId: 'Early-1', waiting: 1 }]);
    expect(await restock('Early', [1])).toMatchObject({ code: 'INVALID_TRANSITION' });
  });

  it('counts the entries that have yet to accept a new price', async () => {
    const saleId = await soldOutSale();
    for (const buyer of ['ann', 'bob']) await queues.put(saleId, buyer);
    await correctPrice(saleId);
    await queues.settle(saleId);
    await queues.put(saleId, 'bob', [1], { maxTotal: 17_900 });
    expect(accepted(await demand(saleId))).toMatchObject({ waiting: 2, askedToAccept: 1 });
  });

  it('remains after the sale, when its stock can no longer change', async () => {
    const saleId = await soldOutSale();
    await queues.put(saleId, 'ann', [2, 1]);
    await queues.put(saleId, 'bob');
    await queues.change(saleId, { state: 'ENDED' });
    expect(accepted(await demand(saleId))).toMatchObject({ waiting: 2, items: [{ waiting: 2 }, { waiting: 1 }] });
    expect(await restock(saleId, [1])).toMatchObject({ code: 'INVALID_TRANSITION' });
  });

  it('cannot be read or changed by another merchant', async () => {
    const saleId = await soldOutSale();
    const actor = { ...merchant, accountId: 'other' };
    for (const response of [await demand(saleId, actor), await restock(saleId, [1], { actor })])
      expect(response).toMatchObject({ code: 'NOT_FOUND' });
  });
});

describe('a restock', () => {
  it('previews the orders that it then leads to, even during a pause', async () => {
    const saleId = await soldOutSale();
    await queues.put(saleId, 'generous', [1], { maxTotal: 20_000 });
    await queues.put(saleId, 'asked');
    await queues.put(saleId, 'blocked', [0, 1]);
    await queues.put(saleId, 'cart', [1, 1], { maxTotal: 20_000 });
    await queues.put(saleId, 'late', [0, 1]);
    queues.block('blocked');
    await correctPrice(saleId);
    await queues.change(saleId, { state: 'PAUSED' });
    expect(accepted(await restock(saleId, [3, 1], { dryRun: true })).preview).toMatchObject({
      coverage: 'complete',
      orders: [
        { rank: 1, total: gbp(17_900) },
        { rank: 4, total: gbp(18_400) },
      ],
      items: [
        { toQueue: [{ units: 2, price: gbp(17_900) }], left: 1, price: gbp(17_900) },
        { toQueue: [{ units: 1, price: gbp(500) }], left: 0 },
      ],
    });
    await queues.change(saleId, { state: 'ARMED' });
    expect([await settledOrders(saleId), await at.messages('stock.changed', saleId)]).toEqual([[], []]);
    accepted(await restock(saleId, [3, 1]));
    expect(await settledOrders(saleId)).toEqual(['generous 17900', 'cart 18400']);
  });

  it('previews no winners without a queue, or before the draw', async () => {
    const saleId = await soldOutSale({ opensAtMs: Date.now() + 3_600_000 });
    const preview = async (): Promise<unknown> => accepted(await restock(saleId, [2], { dryRun: true })).preview;
    expect(await preview()).toMatchObject({ coverage: 'complete', orderCount: 0, items: [{ left: 2 }] });
    await queues.put(saleId, 'ann');
    expect(await preview()).toMatchObject({ coverage: 'before-draw', orderCount: 0 });
  });

  it('happens once per key', async () => {
    const saleId = await soldOutSale();
    const [first, second] = await Promise.all([restock(saleId, [2, 1]), restock(saleId, [2, 1])]);
    expect(accepted(second)).toEqual(accepted(first));
    for (const cart of [[2], [0, 1], [2, 2], [2, 1, 1]])
      expect(await restock(saleId, cart)).toMatchObject({ code: 'IDEMPOTENCY_KEY_REUSED' });
    expect((await at.counters(saleId)).free).toBe(2);
  });

  it('announces a delivery of several items in one message', async () => {
    const saleId = await soldOutSale();
    await restock(saleId, [2, 3]);
    const items = [{ itemId: `${saleId}-1` }, { itemId: `${saleId}-2` }];
    expect(await at.messages('stock.changed', saleId)).toMatchObject([{ items }]);
  });

  it.each([true, false])('adds nothing if one item is refused (dry run: %s)', async (dryRun) => {
    const saleId = await soldOutSale({}, { inventory: 1 });
    const extra = { itemId: `${saleId}-2`, available: 1 };
    expect(await restock(saleId, [2, 3], { dryRun })).toMatchObject({ code: 'INSUFFICIENT_STOCK', extra });
    expect(await restock(saleId, [2, 0, 1], { dryRun })).toMatchObject({ reason: 'item-not-in-sale' });
    const items = [...itemsOf(saleId, [1]), ...itemsOf(saleId, [2])];
    expect(await restock(saleId, [], { dryRun, items })).toMatchObject({ code: 'INVALID_REQUEST' });
    expect((await at.counters(saleId)).free).toBe(0);
  });
});
