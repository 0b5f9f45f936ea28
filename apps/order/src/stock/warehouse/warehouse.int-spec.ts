import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { rehearsalId, type SaleDocument } from '@floodgate/contracts';
import { InfrastructureError, Jobs } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { handledCount } from '../../support/locked-lane.js';
import { OrderHarness } from '../../support/order-harness.js';
import { FakeWarehouse } from '../../support/fake-warehouse.js';
import { WarehouseBlockStore } from './warehouse-block.store.js';
import { WarehouseClient } from './warehouse.client.js';
import { WarehouseJob } from './warehouse.job.js';
import { InventoryStore } from '../inventory/inventory.store.js';

const secret = 'a secret of both sides';
const shelf = new FakeWarehouse(secret);
let url: string;
let at: OrderHarness;
beforeAll(async () => {
  url = await shelf.start();
  at = await OrderHarness.start(undefined, undefined, undefined, {
    INVENTORY_URL: url,
    INVENTORY_SECRET: secret,
    INVENTORY_TIMEOUT_MS: 400,
  });
}, 60_000);
beforeEach(() => {
  shelf.mood = 'well';
});
afterAll(async () => {
  await at.stop();
  await shelf.stop();
});

/** A sale of `quota` units of a new SKU, of which the warehouse has `has` units. */
async function sale(quota: number, has = quota, changes: Partial<SaleDocument> = {}): Promise<SaleDocument> {
  // A SKU may have any visible characters.
  const skuId = `Tür 80 / weiß 🚪 ${randomUUID()}`;
  shelf.stock.set(skuId, has);
  const items = (saleId: string): SaleDocument['items'] => [
    {
      itemId: `${saleId}-1`,
      skuId,
      title: 'Item',
      imageUrl: null,
      kind: 'goods',
      price: 250,
      listPrice: null,
      quota,
      perAccount: null,
    },
  ];
  const saleId = randomUUID().slice(0, 8);
  return at.sale({ saleId, items: items(saleId), ...changes });
}

const sku = (of: SaleDocument) => of.items[0]!.skuId;
const ours = async (of: SaleDocument) => {
  const response = await at.service.client.request('getInventory', callOf({ path: { skuId: sku(of) } }));
  if (!response.ok) throw new Error(response.detail);
  return { units: response.value.units, taken: response.value.taken };
};
const hasUnits = (of: SaleDocument, units: number) =>
  eventually(async () => expect(await ours(of)).toMatchObject({ units }));
/** Sends a reservation through the broker. */
async function reserve(of: SaleDocument): Promise<ReturnType<OrderHarness['reserved']>> {
  const placed = at.reserved(of);
  await at.service.publisher.publish('place-order', {
    saleId: of.saleId,
    lane: 0,
    epoch: 1,
    reservations: [placed.reservation],
  });
  return placed;
}
/** Changes the allotment, as an operator's change of stock does. */
const allot = (of: SaleDocument, units: number) =>
  at.database.transaction(async (tx) => {
    await tx.query('UPDATE lane_item SET allotment = $2 WHERE sale_id = $1', [of.saleId, units]);
    await at.service.get(InventoryStore).balance(tx, of.merchantId, [sku(of)]);
  });

describe('a sale whose units are in an outside warehouse', () => {
  it('requests its units once when it is approved, and sells them', async () => {
    const of = await sale(4, 100);
    await hasUnits(of, 4);
    const placed = await reserve(of);
    await eventually(async () => expect(await at.state(placed)).toBe('PENDING'));
    expect(await ours(of)).toEqual({ units: 4, taken: 1 });
    expect(shelf.operationsOf(sku(of))).toEqual([
      { kind: 'take', merchantId: of.merchantId, skuId: sku(of), units: 4 },
    ]);
  });

  it('requests nothing for a rehearsal', async () => {
    const rehearsal = await at.sale({ saleId: rehearsalId(randomUUID().slice(0, 7)) });
    await hasUnits(await sale(1), 1);
    expect(shelf.operationsOf(sku(rehearsal))).toEqual([]);
  });

  it('sells the units that the warehouse has, and closes the other orders with out-of-inventory', async () => {
    const of = await sale(3, 2);
    await hasUnits(of, 2);
    const placed = [await reserve(of), await reserve(of), await reserve(of)];
    await eventually(async () =>
      expect((await Promise.all(placed.map((one) => at.state(one)))).sort()).toEqual([
        'CLOSED out-of-inventory',
        'PENDING',
        'PENDING',
      ]),
    );
    const closed = () =>
      at.service.heard.flatMap((heard) =>
        heard.name === 'order.closed' && heard.body.saleId === of.saleId ? heard.body.orders : [],
      );
    await eventually(() => expect(closed()[0]).toMatchObject({ reason: 'out-of-inventory' }));
  });

  it.each(['down', 'silent', 'failing', 'nonsense', 'lost'] as const)(
    'keeps reservations waiting while the warehouse is %s, and repeats the same request until it is answered',
    async (mood) => {
      shelf.mood = mood;
      const of = await sale(3, 100);
      const before = await handledCount('postponed');
      const placed = [await reserve(of), await reserve(of)];
      await eventually(async () => expect(await handledCount('postponed')).toBeGreaterThan(before));
      // The request was repeated, and no order was decided.
      await eventually(() => expect(shelf.asked.get(sku(of))).toBeGreaterThan(2));
      expect(await Promise.all(placed.map(({ rid }) => at.orders.find(rid)))).toEqual([null, null]);
      shelf.mood = 'well';
      await eventually(async () =>
        expect(await Promise.all(placed.map((one) => at.state(one)))).toEqual(['PENDING', 'PENDING']),
      );
      expect([await ours(of), shelf.out(sku(of))]).toEqual([{ units: 3, taken: 2 }, 3]);
      expect(await at.database.query('SELECT FROM dead_letter')).toEqual([]);
    },
    120_000,
  );

  it('requests more units when an operator adds some, and gives units back when an operator removes some', async () => {
    const of = await sale(3, 10);
    await hasUnits(of, 3);
    await allot(of, 5);
    await hasUnits(of, 5);
    const placed = await reserve(of);
    await eventually(async () => expect(await at.state(placed)).toBe('PENDING'));
    shelf.mood = 'lost';
    await allot(of, 2);
    expect(await ours(of)).toEqual({ units: 2, taken: 1 });
    await eventually(() => expect(shelf.out(sku(of))).toBe(2));
    shelf.mood = 'well';
    await eventually(async () =>
      expect(
        await at.database.query(`SELECT FROM warehouse_block WHERE sku_id = $1 AND state = 'WAITING'`, [sku(of)]),
      ).toEqual([]),
    );
    expect([shelf.out(sku(of)), shelf.stock.get(sku(of))]).toEqual([2, 8]);
  });

  it('gives unsold units back after its end', async () => {
    const of = await sale(5, 5);
    await hasUnits(of, 5);
    const placed = await reserve(of);
    await eventually(async () => expect(await at.state(placed)).toBe('PENDING'));
    await at.database.query('UPDATE sale SET closes_at_ms = 1 WHERE sale_id = $1', [of.saleId]);
    await eventually(() => expect([shelf.out(sku(of)), shelf.stock.get(sku(of))]).toEqual([1, 4]));
    expect(await ours(of)).toEqual({ units: 1, taken: 1 });
  });
});

it('the warehouse refuses a request with a wrong signature', async () => {
  const client = new WarehouseClient({ url, secret: 'another secret', timeoutMs: 5_000 });
  const block = {
    operationId: randomUUID(),
    kind: 'take' as const,
    merchantId: 'm-1',
    skuId: 'sku-forged',
    units: 1,
    attempts: 0,
  };
  await expect(client.carryOut(block)).rejects.toThrow('status 401');
  expect(shelf.operations.has(block.operationId)).toBe(false);
});

it('one run sends all due requests, but only one batch while the warehouse is down', async () => {
  await at.service.get(Jobs).stop();
  const blocks = at.service.get(WarehouseBlockStore);
  await at.database.transaction(async (tx) => {
    for (let n = 0; n < 60; n++) await blocks.add(tx, { merchantId: 'm-1', skuId: `many-${n}` }, 'take', 1);
  });
  const run = () => at.service.get(WarehouseJob).run(new AbortController().signal);
  const calls = jest.spyOn(at.service.get(WarehouseClient), 'carryOut');
  calls.mockRejectedValue(new InfrastructureError('the warehouse is down'));
  await run();
  expect(calls).toHaveBeenCalledTimes(16);
  calls.mockResolvedValue(1);
  await run();
  expect(await at.database.query(`SELECT FROM warehouse_block WHERE state = 'WAITING' AND attempts = 0`)).toEqual([]);
});
