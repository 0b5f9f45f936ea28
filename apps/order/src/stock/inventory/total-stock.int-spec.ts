import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { PurgedRowsStore } from '../../records/purge/purged-rows.store.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { StockPositionStore } from './stock-position.store.js';
import { TotalStockJob } from './total-stock.job.js';

let at: PurchaseFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
});
afterAll(() => at.drop());

const positions = new StockPositionStore();
const positionOf = async (skuId: string, merchantId = 'ann') =>
  (await positions.read(at.database, merchantId, [skuId]))[0]!;
const total = () => new TotalStockJob(at.database, positions).run(new AbortController().signal);
const sale = (skuId: string, merchantId = 'ann') => at.sale({ merchantId, items: [{ skuId, quota: 5 }] });
const end = (saleId: string) =>
  at.database.query(
    'UPDATE sale SET closes_at_ms = 1, stock_freed = true, selling_ended_at_ms = 1 WHERE sale_id = $1',
    [saleId],
  );
async function order(saleId: string): Promise<string> {
  const reservation = at.reservation(saleId);
  await at.place(saleId, [reservation]);
  return reservation.rid;
}

it("totals change no SKU's stock, and follow what happens to their sales later", async () => {
  await at.inventory.count('mug', 'ann', 20, 'operator');
  const [first, second, other] = [await sale('mug'), await sale('mug'), await sale('mug', 'bob')];
  await sale('mug');
  for (const saleId of [first, second, other]) await at.pay(saleId, await order(saleId));
  const unpaid = await order(first);
  for (const saleId of [first, second, other]) await end(saleId);
  const before = await positionOf('mug');
  expect(before).toMatchObject({ held: 1, gone: 2, setAside: 6, free: 12 });

  await total();
  expect(await at.database.query("SELECT FROM stock_total WHERE sku_id = 'mug'")).toHaveLength(2);
  expect(await positionOf('mug')).toEqual(before);
  expect(await positionOf('mug', 'bob')).toMatchObject({ units: 5, gone: 1 });

  await at.pay(first, unpaid);
  expect(await positionOf('mug')).toMatchObject({ held: 0, gone: 3, setAside: 5, free: 12 });
});

it('two instances of the job count a sale once', async () => {
  const saleId = await sale('cup');
  await at.pay(saleId, await order(saleId));
  await end(saleId);
  await Promise.all([1, 2].map(() => at.tx((tx) => positions.addToTotals(tx, saleId, 'ann'))));
  expect(await positionOf('cup')).toMatchObject({ units: 5, gone: 1 });
});

it('a purge leaves the shelf as it is, and no totals of its sale', async () => {
  await at.inventory.count('pot', 'ann', 20, 'operator');
  const sales = [await sale('pot'), await sale('pot')];
  for (const saleId of sales) {
    await at.pay(saleId, await order(saleId));
    await end(saleId);
  }
  await total();
  for (const left of [1, 0]) {
    await at.database.query(`INSERT INTO sale_purge (sale_id, entries, head) VALUES ($1, 0, '')`, [sales[left]]);
    expect(await new PurgedRowsStore(at.database).delete(sales[left]!, new AbortController().signal)).toBe(true);
    expect(await positionOf('pot')).toMatchObject({ gone: left, onShelf: 18, free: 18 });
    expect(await at.database.query("SELECT FROM stock_total WHERE sku_id = 'pot'")).toHaveLength(left);
  }
});

it('a sale that is being purged gets no totals', async () => {
  const saleId = await sale('pan');
  await end(saleId);
  await at.database.query('DELETE FROM lane_item WHERE sale_id = $1', [saleId]);
  await total();
  expect(await at.database.query("SELECT FROM stock_total WHERE sku_id = 'pan'")).toEqual([]);
});

it("totals follow a repair that is made from outside the service's schema", async () => {
  const saleId = await sale('jug');
  await end(saleId);
  await total();
  await at.tx(async (tx) => {
    const [row] = await tx.query<{ name: string }>('SELECT quote_ident(current_schema()) AS name');
    await tx.query('SET LOCAL search_path = pg_catalog');
    await tx.query(`UPDATE ${row!.name}.lane_item SET allotment = allotment - 1 WHERE sale_id = $1 AND lane = 0`, [
      saleId,
    ]);
  });
  expect(await positionOf('jug')).toMatchObject({ units: 4 });
});

it("a SKU that was never counted is still known as its merchant's", async () => {
  await end(await sale('lid', 'bob'));
  await total();
  expect(await at.inventory.find('lid', null)).toMatchObject({ value: { merchantId: 'bob', units: 5 } });
});

it('setting units aside reads no more rows after 30 past sales of the SKU than after 3', async () => {
  const rowsAfter = async (count: number): Promise<number> => {
    const skuId = `deal ${count}`;
    await at.inventory.count(skuId, 'ann', 1_000, 'operator');
    for (let day = 0; day < count; day++) await end(await sale(skuId));
    await total();
    await sale(skuId);
    return at.tx(async (tx) => {
      // In tables this small, Postgres would rightly ignore the indexes.
      await tx.query('SET LOCAL enable_seqscan = off');
      const sql = 'SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0))::int AS rows FROM pg_stat_xact_user_tables';
      const read = async () => (await tx.query<{ rows: number }>(sql))[0]!.rows;
      const before = await read();
      await at.inventory.setAside(tx, 'ann', [skuId]);
      return (await read()) - before;
    });
  };
  const few = await rowsAfter(3);
  expect(await rowsAfter(30)).toBeLessThanOrEqual(few);
});
