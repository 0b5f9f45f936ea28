import { accept, type Actor } from '@floodgate/contracts';
import { RequestClient } from '@floodgate/platform';
import { callOf } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { readUnitsLeft } from '../../records/overview/item-units.js';
import { PostgresRecordsStore } from '../../records/reconcile/postgres-records.store.js';
import { accepted } from '../../support/accepted.js';
import { exportOf, findingsOf } from '../../support/export-findings.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { QueueFixture } from '../../support/queue-fixture.js';
import { PullController } from './pull.controller.js';

const otherSales = [{ id: 'noon' }];
let at: PurchaseFixture;
let queue: QueueFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  queue = new QueueFixture(at);
  const client = at.get(RequestClient);
  const request = client.request.bind(client);
  Object.assign(client, {
    request: async (name: never, body: never) =>
      name === 'find-other-sales' ? accept(otherSales) : request(name, body),
  });
});
afterAll(() => at.drop());

const merchant: Actor = { accountId: 'merchant', roles: ['merchant'] };
const operator: Actor = { accountId: 'olga', roles: ['operator'] };
const about = (id: string, actor: Actor, item = 1) => ({
  actor,
  path: { id },
  body: { itemIds: [`${id}-${item}`], reason: 'Recall' },
});
const pull = (id: string, actor = merchant, dryRun = false) =>
  at.get(PullController).pull(callOf({ ...about(id, actor), query: { dryRun } }));
const restore = (id: string, actor = merchant) => at.get(PullController).restore(callOf(about(id, actor)));

/** Orders one unit of each of these items. */
async function order(saleId: string, ...items: number[]): Promise<string> {
  const reservation = at.reservation(saleId, {
    items: items.map((item) => ({ itemId: `${saleId}-${item}`, quantity: 1 })),
  });
  await at.place(saleId, [reservation]);
  return reservation.rid;
}

async function statesOf(...rids: string[]): Promise<string[]> {
  const orders = await Promise.all(rids.map((rid) => at.orders.find(rid)));
  return orders.map((one) => [one!.state, one!.cause].filter(Boolean).join(' '));
}

/** The first item's allotments in the messages to Redis, and in a rebuild. */
async function inRedis(saleId: string): Promise<{ sent: number[]; loaded: number }> {
  const sent = (await at.messages('sync-stock', saleId)).flatMap(({ allotments = [] }) => allotments);
  const [load] = await at.sales.laneLoads(at.database, [{ saleId, lane: 0 }]);
  return { sent: sent.map(({ allotment }) => allotment), loaded: load!.items[0]!.allotment };
}

describe('a pulled product', () => {
  it('cancels the unpaid orders that contain it, and no others', async () => {
    const saleId = await at.sale({ items: [{}, {}] });
    const rids = [await order(saleId, 1), await order(saleId, 1, 2), await order(saleId, 2)];
    await at.pay(saleId, rids[0]!);
    const impact = { unpaidOrders: 1, soldUnits: 1, waitingEntries: 0, otherSales };
    expect(accepted(await pull(saleId, merchant, true))).toEqual(impact);
    expect(await statesOf(...rids)).toEqual(['PAID', 'PENDING', 'PENDING']);
    expect(accepted(await pull(saleId))).toEqual(impact);
    expect(await statesOf(...rids)).toEqual(['PAID', 'CLOSING product-pulled', 'PENDING']);
    accepted(await pull(saleId));
    expect(await at.messages('stock.changed', saleId)).toMatchObject([{ action: 'pull-product', reason: 'Recall' }]);
  });

  it('stays off sale when its unpaid orders expire, after a restock and in a rebuilt Redis', async () => {
    const saleId = await at.sale({ items: [{ quota: 1 }, {}] });
    const unpaid = await order(saleId, 1);
    accepted(await pull(saleId));
    await at.close(saleId, [unpaid], 'payment-timeout');
    await queue.restock(saleId, [2]);
    expect(await at.counters(saleId)).toMatchObject({ held: 0, free: 3 });
    expect(await inRedis(saleId)).toEqual({ sent: [0, 0], loaded: 0 });
    expect(JSON.stringify((await at.messages('stock.changed', saleId)).at(-1))).toContain('"pulled":true');
    // Redis may have reserved these before it heard of the pull.
    const late = [await order(saleId, 1), await order(saleId, 1, 2), await order(saleId, 2)];
    expect(await statesOf(...late)).toEqual(['CLOSED product-pulled', 'CLOSED product-pulled', 'PENDING']);

    accepted(await restore(saleId));
    expect(await inRedis(saleId)).toEqual({ sent: [0, 0, 3], loaded: 3 });
    expect(await statesOf(await order(saleId, 1))).toEqual(['PENDING']);
    expect(await findingsOf(await exportOf(at.database, saleId))).toBe('');
  });

  it('leaves nothing to a copy, and the audit expects Redis to count its orders below zero', async () => {
    const saleId = await at.sale({ items: [{}, {}] });
    await at.pay(saleId, await order(saleId, 1));
    accepted(await pull(saleId));
    const left = await readUnitsLeft(at.database, saleId);
    expect(Object.fromEntries(left.map((item) => [item.itemId, item.left]))).toEqual({
      [`${saleId}-1`]: 0,
      [`${saleId}-2`]: 10,
    });
    expect((await new PostgresRecordsStore(at.database).free(saleId)).map(({ free }) => free)).toEqual([-1, 10]);
  });

  it('goes to nobody in the queue, whose buyers are told and win first after a restore', async () => {
    const more = { state: 'ARMED', opensAtMs: Date.now() + 3_600_000 } as const;
    const saleId = await at.sale({ items: [{ quota: 1 }, {}], more });
    await queue.put(saleId, 'ann');
    await queue.open(saleId);
    await queue.settle(saleId);
    await queue.put(saleId, 'bob');
    expect(accepted(await pull(saleId))).toMatchObject({ unpaidOrders: 1, waitingEntries: 1 });
    await at.close(saleId, [(await queue.entry(saleId, 'ann'))!.reservationId!]);
    expect(await queue.put(saleId, 'cat')).toBe('item-pulled');
    await queue.put(saleId, 'dan', [0, 1]);
    await queue.settle(saleId);
    expect(await queue.winners(saleId)).toEqual(['ann', 'dan']);
    expect(await at.database.query('SELECT FROM orders WHERE sale_id = $1', [saleId])).toHaveLength(2);
    expect((await queue.entry(saleId, 'bob'))!.changes).toMatchObject([{ kind: 'unavailable', units: 0 }]);
    expect((await at.messages('notify-queue', saleId)).flatMap(({ accountIds }) => accountIds)).toEqual(['bob']);

    accepted(await restore(saleId));
    await queue.settle(saleId);
    expect(await queue.winners(saleId)).toEqual(['ann', 'dan', 'bob']);
    expect(await findingsOf(await exportOf(at.database, saleId))).toBe('');
  });

  it('is restored only by an operator once an operator has pulled it', async () => {
    const saleId = await at.sale();
    for (const actor of [merchant, operator, merchant]) accepted(await pull(saleId, actor));
    expect(await restore(saleId)).toMatchObject({ code: 'FORBIDDEN', reason: 'pulled-by-operator' });
    expect(accepted(await restore(saleId, operator))).toEqual({ restoredItemIds: [`${saleId}-1`] });
  });

  it("must be an item of the merchant's own sale", async () => {
    const saleId = await at.sale();
    expect(await pull(saleId, { accountId: 'rival', roles: ['merchant'] })).toMatchObject({ code: 'NOT_FOUND' });
    const unknown = await at.get(PullController).pull(callOf(about(saleId, merchant, 9)));
    expect(unknown).toMatchObject({ reason: 'item-not-in-sale' });
    expect(await at.messages('stock.changed', saleId)).toEqual([]);
  });
});
