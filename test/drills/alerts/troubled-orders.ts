import { expect } from '@jest/globals';
import type pg from 'pg';
import { inPostgres } from '../../../tools/local-platform/src/infra/in-servers.js';
import { loadScenario } from '../../../tools/scenario/src/plan/scenario-file.js';
import { play } from '../../../tools/scenario/src/play.js';
import { expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { WatchedPlatform } from './watched-platform.js';

const buyerCount = 100;
const listedCount = 90;
/** The first of the demo's orders, at a pace that a busy machine keeps. An overloaded platform would rightly page. */
const demoLines = 300;
const demoSeconds = 20;

/** Lets a rule of the database refuse a tenth of the orders, while the others expire unpaid. Removes the rule after the alert. */
export function expectPageAboutRefusedOrders(watched: WatchedPlatform): Promise<void> {
  const { api, platform } = watched;
  return inPostgres(platform.run.postgres.url, async (sql) => {
    await sql.query(`
      CREATE FUNCTION public.refuse_account() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION 'account is not on the list'; END $$;
      CREATE TRIGGER refuse_account BEFORE INSERT ON orders.orders FOR EACH ROW
        WHEN (NEW.account_id LIKE 'unlisted%') EXECUTE FUNCTION public.refuse_account();`);
    const sale = await api.armedSale([{ quota: 2 * buyerCount }]);
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const untilOrders = (state: string, count: number, timeoutMs = 30_000): Promise<void> =>
      eventually(async () => expect(await ordersIn(sql, sale.id, state)).toBe(count), { timeoutMs });
    try {
      for (let at = 0; at < buyerCount; at++)
        expectStatus(202, await api.buyer(`${at % 10 === 0 ? 'unlisted' : 'buyer'}-${at}`).reserve(sale.id, items));
      const reservedAtMs = Date.now();
      await untilOrders('PENDING', listedCount);
      // An unpaid order expires each second, for as long as any alert about a difference waits.
      await sql.query(
        `UPDATE orders.orders o SET pay_by = clock_timestamp() + n.place * interval '1 s'
         FROM (SELECT rid, row_number() OVER () AS place FROM orders.orders WHERE sale_id = $1) n WHERE o.rid = n.rid AND o.sale_id = $1`,
        [sale.id],
      );
      await watched.untilHeard(['cause: messages-failing (order.place-order); error: account is not on the list'], {
        timeoutMs: 60_000 - (Date.now() - reservedAtMs),
      });
      const waiting = await api.admin('operator', 'GET', '/dead-letters?state=retrying&limit=100');
      expect(expectStatus(200, waiting).items.length).toBeGreaterThan(0);
    } finally {
      await sql.query(
        `CREATE OR REPLACE FUNCTION public.refuse_account() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$`,
      );
    }
    expectStatus(200, await api.admin('operator', 'POST', '/dead-letters/retrying/replay'));
    await untilOrders('%', buyerCount);
    await untilOrders('CLOSED', listedCount, 120_000);
  });
}

/** @param state a pattern for LIKE */
async function ordersIn(sql: pg.Client, saleId: string, state: string): Promise<number | null> {
  const statement = 'SELECT FROM orders.orders WHERE sale_id = $1 AND state::text LIKE $2';
  return (await sql.query(statement, [saleId, state])).rowCount;
}

/** Plays the sale of the demo, with a fifth of the orders unpaid. */
export async function expectCleanDemo({ platform }: WatchedPlatform): Promise<void> {
  const name = 'first-week';
  const { scenario, csv } = loadScenario(name);
  const fates = { pay: 0.75, lapse: 0.2, cancel: 0.05, decline: 0 };
  const attempts = { ...scenario.attempts, seconds: demoSeconds };
  const report: string[] = [];
  const { verdict } = await play(
    { scenario: { ...scenario, attempts, fates }, csv: csv.split('\n', 1 + demoLines).join('\n') },
    { name, run: platform.run, signal: new AbortController().signal, note: (line) => void report.push(line) },
  );
  expect(verdict === 'clean' ? verdict : report.join('\n')).toBe('clean');
}
