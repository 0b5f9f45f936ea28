import { Database, metrics } from '@floodgate/platform';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { INestApplicationContext } from '@nestjs/common';
import { LedgerStore } from '../../stock/ledger/ledger.store.js';
import { SaleStore } from '../../stock/sale/sale.store.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { PurchaseService } from '../place-order/purchase.service.js';
import { warmUpOrder } from './warm-up-order.js';

let at: PurchaseFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
});
afterAll(() => at.drop());

it('the warm-up places orders, and leaves no row, message or metric', async () => {
  const objects = new Map<unknown, unknown>([
    [Database, at.database],
    [PurchaseService, at.purchaseService],
    [SaleStore, at.sales],
    [LedgerStore, at.ledger],
  ]);
  const place = jest.spyOn(at.purchaseService, 'place');
  await at.sale();
  const before = [await rows(), await metrics.metrics()];
  await warmUpOrder({ get: (type: unknown) => objects.get(type) } as INestApplicationContext);
  expect([await rows(), await metrics.metrics()]).toEqual(before);
  const placed = (
    await Promise.all(place.mock.results.map(({ value }) => value as ReturnType<PurchaseService['place']>))
  ).flat();
  expect(placed.length).toBeGreaterThan(0);
  expect(placed.every(({ state }) => state === 'PENDING')).toBe(true);
});

/** The number of rows in each table. */
async function rows(): Promise<Record<string, unknown>> {
  const tables = await at.database.query<{ name: string }>(
    `SELECT quote_ident(table_name) AS name FROM information_schema.tables WHERE table_schema = current_schema()
       AND table_type = 'BASE TABLE'`,
  );
  const counts = tables.map(({ name }) => `(SELECT count(*) FROM ${name}) AS ${name}`);
  const [row] = await at.database.query(`SELECT ${counts.join(', ')}`);
  return row!;
}
