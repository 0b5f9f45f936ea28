import { randomBytes } from 'node:crypto';
import type { SaleDocument, Wave } from '@floodgate/contracts';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import { OrderHarness, price } from '../../support/order-harness.js';
import { AddWavesJob } from './add-waves.job.js';

let at: OrderHarness;
let job: AddWavesJob;
beforeAll(async () => {
  at = await OrderHarness.start();
  job = at.service.get(AddWavesJob);
}, 60_000);
afterAll(() => at.stop());

const hour = 3_600_000;
const three: Wave[] = [
  { afterMs: 0, units: 40 },
  { afterMs: hour, units: 35 },
  { afterMs: 2 * hour, units: 25 },
];

/** A sale of 100 units in these waves, which opened just now. */
function sale({ lanes = 1 } = {}): Promise<SaleDocument> {
  const saleId = randomBytes(5).toString('hex');
  return at.sale({ saleId, lanes, closesAtMs: Date.now() + 9 * hour, items: [itemOf(saleId, 100, { waves: three })] });
}
const itemOf = (saleId: string, quota: number, changes: Partial<SaleDocument['items'][number]> = {}) => ({
  itemId: `${saleId}-1`,
  skuId: `sku-${saleId}`,
  title: 'Item',
  imageUrl: null,
  kind: 'goods' as const,
  price,
  listPrice: null,
  quota,
  perAccount: null,
  ...changes,
});
const arm = ({ saleId }: SaleDocument) =>
  at.database.query('UPDATE sale SET armed = true WHERE sale_id = $1', [saleId]);
/** Lets so much time pass for the sale. */
const pass = ({ saleId }: SaleDocument, ms: number) =>
  at.database.query('UPDATE sale SET opens_at_ms = opens_at_ms - $2 WHERE sale_id = $1', [saleId, ms]);
const run = () => job.run(new AbortController().signal);
const entries = async ({ saleId }: SaleDocument) =>
  (
    await at.database.query<{ text: string }>(
      `SELECT entry || ' ' || quantity AS text FROM ledger WHERE sale_id = $1 ORDER BY seq`,
      [saleId],
    )
  ).map(({ text }) => text);
const inventory = async ({ items: [item] }: SaleDocument) => {
  return accepted(await at.service.client.request('getInventory', callOf({ path: { skuId: item!.skuId } })));
};
const count = (skuId: string, units: number) =>
  at.service.client.request(
    'setInventory',
    callOf({ actor: { accountId: 'operator', roles: ['operator'] }, path: { skuId }, body: { units } }),
  );

describe('a wave', () => {
  it('comes at its time, and not earlier', async () => {
    const waves = await sale();
    await arm(waves);
    await run();
    expect(await entries(waves)).toEqual(['STOCK_IN 40']);
    await pass(waves, hour);
    await run();
    await run();
    expect(await entries(waves)).toEqual(['STOCK_IN 40', 'STOCK_IN 35']);
    await pass(waves, hour);
    await run();
    expect(await entries(waves)).toEqual(['STOCK_IN 40', 'STOCK_IN 35', 'STOCK_IN 25']);
  });

  it('comes once, even if several instances add it at the same moment', async () => {
    const waves = await sale({ lanes: 2 });
    const { saleId, ridSecret, lanes, items } = waves;
    const wave = { saleId, itemId: items[0]!.itemId, ridSecret, lanes, number: 3, units: 25 };
    await Promise.all([job.add([wave]), job.add([wave])]);
    expect(await entries(waves)).toEqual(['STOCK_IN 20', 'STOCK_IN 20', 'STOCK_IN 13', 'STOCK_IN 12']);
  });

  it('of many items is one change, without the items that have got it already', async () => {
    const saleId = randomBytes(5).toString('hex');
    const items = Array.from({ length: 20 }, (_, nth) =>
      itemOf(saleId, 100, { itemId: `${saleId}-${nth + 1}`, skuId: `${saleId}-${nth}`, waves: three }),
    );
    const waves = await at.sale({ saleId, closesAtMs: Date.now() + 9 * hour, items });
    const { ridSecret, lanes } = waves;
    const third = items.map(({ itemId }) => ({ saleId, itemId, ridSecret, lanes, number: 3, units: 25 }));
    await arm(waves);
    await pass(waves, hour);
    await run();
    await job.add(third.slice(0, 5));
    await job.add(third);
    const sizes = () =>
      at.service.heard.flatMap(({ name, body }) =>
        name === 'stock.changed' && body.saleId === saleId ? [body.items.length] : [],
      );
    await eventually(() => expect(sizes().sort((a, b) => a - b)).toEqual([5, 15, 20]));
    expect(await entries(waves)).toHaveLength(3 * items.length);
  });

  it('comes later if the platform was down at its time, and none is left out', async () => {
    const waves = await sale();
    await pass(waves, 3 * hour);
    await run();
    expect(await entries(waves)).toEqual(['STOCK_IN 40']); // Redis does not have the sale yet
    await arm(waves);
    await eventually(async () => expect(await entries(waves)).toEqual(['STOCK_IN 40', 'STOCK_IN 35', 'STOCK_IN 25']));
  });

  it('does not change the quota that the sale shows', async () => {
    const waves = await sale();
    await arm(waves);
    await pass(waves, hour);
    await eventually(() =>
      expect(
        at.service.heard.flatMap(({ name, body }) =>
          name === 'stock.changed' && body.saleId === waves.saleId ? [body] : [],
        ),
      ).toMatchObject([
        {
          items: [{ quota: 100, quotaBefore: 100, stockVersion: 1, wavesAddedAtMs: [expect.any(Number)] }],
          reason: 'wave 2: 35 units',
        },
      ]),
    );
  });

  it.each(['ENDED', 'WITHDRAWN'])('never comes in a sale that is %s, and its units are free again', async (state) => {
    const waves = await sale();
    await count(waves.items[0]!.skuId, 100);
    await arm(waves);
    await at.database.query('UPDATE sale SET state = $2 WHERE sale_id = $1', [waves.saleId, state]);
    await pass(waves, hour);
    await run();
    expect(await entries(waves)).toEqual(['STOCK_IN 40']);
    await at.database.query('UPDATE sale SET stock_freed = true WHERE sale_id = $1', [waves.saleId]);
    expect(await inventory(waves)).toMatchObject({ setAside: 0, free: 100 });
  });
});

describe('the units of later waves', () => {
  it('are set aside from the beginning', async () => {
    const waves = await sale();
    const { skuId } = waves.items[0]!;
    await count(skuId, 120);
    expect(await inventory(waves)).toMatchObject({ setAside: 100, free: 20 });
    await arm(waves);
    await pass(waves, hour);
    await run();
    expect(await inventory(waves)).toMatchObject({ setAside: 100, free: 20 });
    const saleId = randomBytes(5).toString('hex');
    const other = { ...waves, saleId, items: [itemOf(saleId, 21, { skuId })] };
    await at.service.publisher.publish('sale.approved', other);
    await eventually(() =>
      expect(at.service.heard).toContainEqual(
        expect.objectContaining({
          name: 'sale.arm-failed',
          body: { saleId, error: expect.stringContaining(`${skuId} (1 missing)`) },
        }),
      ),
    );
  });
});
