import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { Jobs } from '@floodgate/platform';
import type { AuditSale } from '../../records/reconcile/audit-sale.js';
import { FreeStockJob } from '../../records/reconcile/free-stock.job.js';
import { accepted } from '../../support/accepted.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { StockShortError } from './inventory.store.js';
import { StockPositionStore } from './stock-position.store.js';

let at: PurchaseFixture;
let settling = false;
beforeAll(async () => {
  at = await PurchaseFixture.start();
});
afterAll(() => at.drop());

let serial = 0;
let skuId: string;
beforeEach(() => {
  skuId = `sku ${++serial}`;
  settling = false;
});

const stock = async (merchantId: string | null = null) => {
  return accepted(await at.inventory.find(skuId, merchantId));
};
const count = (units: number, merchantId: string | null = null) =>
  at.inventory.count(skuId, merchantId, units, 'operator');
const sale = (quota: number, merchantId?: string) =>
  at.sale({ items: [{ skuId, quota }], ...(merchantId ? { merchantId } : {}) });
const ordered = async (saleId: string, quantity = 1) => {
  const reservation = at.reservation(saleId, { quantity });
  await at.place(saleId, [reservation]);
  return reservation.rid;
};
const stateOf = async (rid: string) => (await at.statesOf([{ rid }]))[0];
const runJob = (isSettling = async () => settling) =>
  new FreeStockJob(at.database, at.inventory, { isSettling } as unknown as AuditSale, at.get(Jobs)).run(
    new AbortController().signal,
  );
/** Ends the sale, and lets the job free its units. */
async function end(saleId: string): Promise<void> {
  await at.database.query('UPDATE sale SET closes_at_ms = 1 WHERE sale_id = $1', [saleId]);
  await at.database.query('UPDATE lane SET loaded_epoch = 1 WHERE sale_id = $1', [saleId]);
  await runJob();
}

it('a session is freed at its close, and then wakes the job that passes on its units', async () => {
  const saleId = await sale(2);
  const [wake, wakeIn] = [jest.spyOn(at.get(Jobs), 'wake'), jest.spyOn(at.get(Jobs), 'wakeIn')];
  const closeIn = (ms: number) =>
    at.database.query("UPDATE sale SET activity_id = 'day', closes_at_ms = $2 WHERE sale_id = $1", [
      saleId,
      Date.now() + ms,
    ]);
  await at.database.query('UPDATE lane SET loaded_epoch = 1 WHERE sale_id = $1', [saleId]);
  await closeIn(9_000);
  await runJob();
  expect(wakeIn.mock.lastCall![1]).toBeGreaterThan(5_000);
  await closeIn(-1);
  await runJob(async () => true);
  expect(wakeIn.mock.lastCall![1]).toBeLessThanOrEqual(100);
  expect(wake).not.toHaveBeenCalled();
  await runJob();
  expect(wake).toHaveBeenCalledWith('pass-on-units');
});

describe('a SKU that was never counted', () => {
  it('follows the quota of each sale, so that it can be sold again after it was sold out', async () => {
    for (let week = 1; week <= 3; week++) {
      const saleId = await sale(2);
      await at.pay(saleId, await ordered(saleId, 2));
      await end(saleId);
    }
    expect(await stock()).toMatchObject({ units: 6, taken: 6, short: 0, free: 0 });
  });

  it('has no inventory before it is offered or counted', async () => {
    expect(await at.inventory.find(skuId, null)).toMatchObject({ ok: false, code: 'NOT_FOUND' });
  });
});

describe('a counted SKU', () => {
  it('has as many units as an operator finds on the shelf: without paid units, but with refunded ones', async () => {
    const saleId = await sale(10);
    const paid = await ordered(saleId, 2);
    const refunded = await ordered(saleId, 3);
    await ordered(saleId, 1);
    for (const rid of [paid, refunded]) await at.pay(saleId, rid);
    await count(5);
    expect(await stock()).toMatchObject({ units: 5, taken: 1, short: 0, onShelf: 5, setAside: 5, free: 0 });
    await at.tx((tx) => at.orders.startRefunding(tx, saleId, [refunded], 'sale-withdrawn'));
    await at.close(saleId, [refunded]);
    expect(await stock()).toMatchObject({ onShelf: 8, setAside: 8, free: 0 });
  });

  it('gets no new orders, but keeps its existing ones, while sales have set aside more units than there are', async () => {
    const saleId = await sale(10);
    const open = await ordered(saleId);
    await count(2);
    expect([await stateOf(await ordered(saleId)), await stateOf(await ordered(saleId))]).toEqual([
      'PENDING',
      'CLOSED out-of-inventory',
    ]);
    await count(0);
    expect([await stateOf(open), await stock()]).toMatchObject(['PENDING', { units: 0, taken: 2, short: 2 }]);
    await count(10);
    expect(await stateOf(await ordered(saleId, 8))).toBe('PENDING');
  });

  it('is offered by two sales at once only as far as there are units for both', async () => {
    await count(10);
    const vip = await sale(4);
    await expect(sale(7)).rejects.toThrow(StockShortError);
    expect(await stock()).toMatchObject({ setAside: 4, free: 6 });
    const everybody = await sale(6);
    const promised = await Promise.all([...Array(4).keys()].map(() => ordered(vip)));
    promised.push(...(await Promise.all([...Array(6).keys()].map(() => ordered(everybody)))));
    expect(new Set(await Promise.all(promised.map(stateOf)))).toEqual(new Set(['PENDING']));
  });

  it('is free again when its sale is over: unsold units at once, unpaid ones as soon as they are released', async () => {
    await count(10);
    const first = await sale(10);
    const paid = await ordered(first, 3);
    const unpaid = await ordered(first, 2);
    await at.pay(first, paid);
    settling = true;
    await end(first);
    expect(await stock()).toMatchObject({ free: 0 });
    settling = false;
    await runJob();
    expect(await stock()).toMatchObject({ onShelf: 7, setAside: 2, free: 5 });
    await at.close(first, [unpaid]);
    expect(await stock()).toMatchObject({ onShelf: 7, setAside: 0, free: 7 });
    await sale(7);
  });

  it('stays set aside if the sale is prolonged while the job checks its last reservations', async () => {
    await count(10);
    const saleId = await sale(10);
    await at.database.query('UPDATE sale SET closes_at_ms = 1 WHERE sale_id = $1', [saleId]);
    await at.database.query('UPDATE lane SET loaded_epoch = 1 WHERE sale_id = $1', [saleId]);
    const prolonged = { saleId, version: 9, state: 'ARMED', closesAtMs: Date.now() + 3_600_000 } as const;
    await runJob(async () => {
      await at.tx((tx) => at.sales.change(tx, prolonged));
      return false;
    });
    expect(await stock()).toMatchObject({ setAside: 10, free: 0 });
  });

  it('gives an order that comes after the end of its sale only units that no other sale has set aside', async () => {
    await count(5);
    const first = await sale(5);
    await end(first);
    await sale(4);
    expect([await stateOf(await ordered(first)), await stateOf(await ordered(first))]).toEqual([
      'PENDING',
      'CLOSED out-of-inventory',
    ]);
    expect(await stock()).toMatchObject({ onShelf: 5, setAside: 5, free: 0 });
  });
});

describe('two merchants with the same SKU', () => {
  it('each have their own stock', async () => {
    await count(3, 'ann');
    await count(8, 'bob');
    await sale(3, 'ann');
    await sale(8, 'bob');
    await expect(sale(1, 'ann')).rejects.toThrow(`${skuId} (1 missing)`);
    expect([await stock('ann'), await stock('bob')]).toMatchObject([
      { merchantId: 'ann', units: 3, free: 0 },
      { merchantId: 'bob', units: 8, free: 0 },
    ]);
  });

  it('have to be told apart: a request that does not name the merchant is refused', async () => {
    await sale(1, 'ann');
    await sale(1, 'bob');
    const refusal = {
      ok: false,
      code: 'INVALID_REQUEST',
      extra: { errors: [{ path: '/query/merchantId', message: 'must be one of ann, bob' }] },
    };
    expect([await at.inventory.find(skuId, null), await count(1)]).toMatchObject([refusal, refusal]);
  });

  it('do not share a count that names no merchant: the first of them who offers the SKU gets these units', async () => {
    await count(2);
    expect(await stock()).toMatchObject({ merchantId: null, units: 2, free: 2 });
    await expect(sale(3, 'ann')).rejects.toThrow(StockShortError);
    await sale(2, 'ann');
    await sale(3, 'bob');
    expect(await stock('ann')).toMatchObject({ units: 2, free: 0 });
  });
});

describe('the stock of many SKUs', () => {
  it('is read with a few pages of the index for each, however many items their sale has', async () => {
    const skuIds = Array.from({ length: 1_000 }, (_, index) => `${skuId} ${index}`);
    await at.sale({ merchantId: 'ann', items: skuIds.map((id) => ({ skuId: id, quota: 2 })) });
    await at.tx(async (tx) => {
      const pagesSql = "SELECT pg_stat_get_xact_blocks_fetched('lane_item_pkey'::regclass)::int AS pages";
      const pages = async () => (await tx.query<{ pages: number }>(pagesSql))[0]!.pages;
      const before = await pages();
      const positions = await new StockPositionStore().read(tx, 'ann', skuIds);
      expect(positions.map(({ setAside }) => setAside)).toEqual(skuIds.map(() => 2));
      expect((await pages()) - before).toBeLessThan(3 * skuIds.length);
    });
  });
});
