import { sqlState, type Database } from '@floodgate/platform';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { AccountUsageStore } from '../../purchase/steps/account-usage.store.js';
import { PostgresRecordsStore } from '../../records/reconcile/postgres-records.store.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { freeUnits, lockStock } from './lane-stock.js';
import * as fc from 'fast-check';

let at: PurchaseFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
});
afterAll(() => at.drop());

const failure = (database: Database, statement: string) =>
  database.query(statement).then(
    () => 'accepted',
    (error: unknown) => sqlState(error),
  );

describe('the stock rows of a sale', () => {
  it('are looked up by their keys, even when the planner has no statistics of the sale', async () => {
    await at.database.query('ANALYZE lane_item, sale_item');
    const sale = await at.sale({ items: Array.from({ length: 500 }, () => ({})) });
    for (const table of ['lane_item', 'sale_item']) {
      const { rows, result } = await at.rowsRead(table, (tx) =>
        lockStock(tx, sale, new Map([[0, [`${sale}-7`, `${sale}-3`]]])),
      );
      expect([table, rows, result.get(0, `${sale}-3`).allotment, result.get(0, `${sale}-7`).price]).toEqual([
        table,
        2,
        10,
        250,
      ]);
    }
  });

  it('are updated without reading other rows, and so is the usage of accounts', async () => {
    await at.database.query('ANALYZE lane_item, account_usage');
    const sale = await at.sale({ items: Array.from({ length: 500 }, () => ({})), perAccount: 2 });
    const placed = Array.from({ length: 300 }, (_, nth) =>
      at.reservation(sale, { accountId: `buyer-${nth}`, items: [{ itemId: `${sale}-${nth + 1}`, quantity: 1 }] }),
    );
    await at.place(sale, placed);
    const stock = await at.rowsRead('lane_item', async (tx) => {
      const locked = await lockStock(tx, sale, new Map([[0, [`${sale}-7`]]]));
      await at.ledger.record(
        tx,
        locked,
        [{ lane: 0, operationId: 'more', itemId: `${sale}-7`, entry: 'STOCK_IN', quantity: 1 }],
        Date.now(),
      );
      return freeUnits(locked.get(0, `${sale}-7`));
    });
    const usage = await at.rowsRead('account_usage', (tx) =>
      new AccountUsageStore().move(
        tx,
        sale,
        { personRule: 'mailbox', perSale: 2, ofItem: () => undefined },
        [placed[6]!],
        -1,
      ),
    );
    expect([stock, usage.rows]).toEqual([{ result: 10, rows: 2 }, 1]);
  });
});

describe('the ledger', () => {
  it.each([
    'UPDATE ledger_row SET quantity = 5',
    'DELETE FROM ledger_row',
    'TRUNCATE ledger_row',
    "UPDATE ledger_batch SET lines = ''",
    'DELETE FROM ledger_batch',
    'TRUNCATE ledger_batch',
    'DELETE FROM inventory_change',
  ])('is append-only: %s', async (statement) => {
    await at.place(await at.sale(), []);
    expect(await failure(at.database, statement)).toBe('FG010');
  });

  it("refuses to repeat an operator's change", async () => {
    const sale = await at.sale();
    const repeated = at.tx(async (tx) =>
      at.ledger.record(
        tx,
        await lockStock(tx, sale, new Map([[0, [`${sale}-1`]]])),
        [{ lane: 0, operationId: 'arm:0', itemId: `${sale}-1`, entry: 'STOCK_IN', quantity: 1 }],
        Date.now(),
      ),
    );
    expect(await repeated.catch(sqlState)).toBe('23505');
  });

  it('has one row for the entries of a batch, and a view that shows each of them', async () => {
    const sale = await at.sale({ items: [{ quota: 5 }, { quota: 5 }] });
    const two = at.reservation(sale, {
      items: [
        { itemId: `${sale}-1`, quantity: 2 },
        { itemId: `${sale}-2`, quantity: 1 },
      ],
    });
    const one = at.reservation(sale);
    await at.place(sale, [two, one]);
    const entries = await at.database.query<{ seq: number; text: string }>(
      `SELECT seq, concat_ws(' ', lane, operation_id, item_id, entry, quantity, free_after) AS text FROM ledger
       WHERE sale_id = $1 AND entry = 'HOLD' ORDER BY seq`,
      [sale],
    );
    expect(entries.map(({ text }) => text)).toEqual([
      `0 ${two.rid} ${sale}-1 HOLD 2 3`,
      `0 ${two.rid} ${sale}-2 HOLD 1 4`,
      `0 ${one.rid} ${sale}-1 HOLD 1 2`,
    ]);
    const first = entries[0]!.seq;
    expect(entries.map(({ seq }) => seq - first)).toEqual([0, 1, 2]);
    expect(await at.database.query('SELECT count FROM ledger_batch WHERE sale_id = $1', [sale])).toEqual([
      { count: 3 },
    ]);
  });

  it('lists single rows and batches in the order they were written', async () => {
    const sale = await at.sale();
    const before = at.reservation(sale);
    const after = at.reservation(sale);
    await at.place(sale, [before]);
    await at.database.query(
      `INSERT INTO ledger_row (sale_id, lane, operation_id, item_id, entry, quantity, free_after, at)
       SELECT $1, n.*, now() FROM unnest($2::int[], $3::text[], $4::text[], $5::text[], $6::int[], $7::int[]) AS n`,
      [sale, [0], ['old'], [`${sale}-1`], ['HOLD'], [1], [8]],
    );
    await at.place(sale, [after]);
    const rows = await at.database.query<{ operation: string }>(
      `SELECT operation_id AS operation FROM ledger WHERE sale_id = $1 ORDER BY seq`,
      [sale],
    );
    expect(rows.map(({ operation }) => operation)).toEqual(['arm:0', before.rid, 'old', after.rid]);
  });

  it('contains the number of free units after each entry', async () => {
    const sale = await at.sale({ items: [{ quota: 3 }] });
    const a = at.reservation(sale);
    const b = at.reservation(sale, { quantity: 2 });
    await at.place(sale, [a, b]);
    await at.pay(sale, b.rid);
    await at.close(sale, [a.rid]);
    const rows = await at.database.query<{ text: string }>(
      `SELECT entry || ' ' || free_after AS text FROM ledger WHERE sale_id = $1 ORDER BY seq`,
      [sale],
    );
    expect(rows.map((row) => row.text)).toEqual(['STOCK_IN 3', 'HOLD 2', 'HOLD 0', 'SELL 0', 'RELEASE 1']);
  });

  it('agrees with the counters and the orders after any commands in any order', async () => {
    const command = fc.oneof(
      {
        weight: 4,
        arbitrary: fc.record({
          do: fc.constant('place' as const),
          of: fc.array(
            fc.record({
              buyer: fc.nat(5),
              item: fc.integer({ min: 1, max: 2 }),
              quantity: fc.integer({ min: 1, max: 3 }),
            }),
            { maxLength: 6 },
          ),
        }),
      },
      {
        weight: 3,
        arbitrary: fc.record({
          do: fc.constantFrom('pay', 'close', 'closing', 'refund', 'again', 'tombstone' as const),
          of: fc.nat(30),
        }),
      },
      {
        weight: 1,
        arbitrary: fc.record({
          do: fc.constant('park' as const),
          of: fc.array(
            fc.record({ buyer: fc.nat(5), item: fc.integer({ min: 1, max: 2 }), quantity: fc.constant(1) }),
            { maxLength: 2 },
          ),
        }),
      },
    );
    const records = new PostgresRecordsStore(at.database);
    await fc.assert(
      fc.property(fc.array(command, { minLength: 5, maxLength: 25 }), async (commands) => {
        const sale = await at.sale({
          items: [
            { quota: 7, inventory: 6 },
            { quota: 5, perAccount: 2 },
          ],
          perAccount: 4,
        });
        const known: ReturnType<PurchaseFixture['reservation']>[] = [];
        const fresh = (wanted: { buyer: number; item: number; quantity: number }[]) =>
          wanted.map(({ buyer, item, quantity }) => {
            known.push(
              at.reservation(sale, { accountId: `buyer-${buyer}`, items: [{ itemId: `${sale}-${item}`, quantity }] }),
            );
            return known.at(-1)!;
          });
        for (const step of commands) {
          if (step.do === 'place') await at.place(sale, fresh(step.of));
          else if (step.do === 'park')
            await at.tx(async (tx) =>
              step.of.length > 0 ? at.purchaseService.park(tx, sale, 0, fresh(step.of)) : null,
            );
          else {
            const target = known[step.of % Math.max(1, known.length)];
            if (!target) continue;
            if (step.do === 'pay') await at.pay(sale, target.rid);
            if (step.do === 'close') await at.close(sale, [target.rid]);
            if (step.do === 'again') await at.place(sale, [target, target]);
            if (step.do === 'tombstone')
              await at.tx((tx) => at.purchaseService.tombstone(tx, sale, 0, [target], 'cancelled-by-buyer'));
            if (step.do === 'closing')
              await at.tx((tx) => at.orders.startClosing(tx, sale, [target.rid], 'payment-timeout'));
            if (step.do === 'refund')
              await at.tx((tx) => at.orders.startRefunding(tx, sale, [target.rid], 'sale-withdrawn'));
          }
        }
        const { items, contradictions, errors } = (await records.read(sale))!;
        expect({ contradictions, errors }).toEqual({ contradictions: [], errors: [] });
        for (const { itemId, allotment, held, sold, burned, ledger, orders } of items) {
          expect({ itemId, counters: ledger, orders }).toEqual({
            itemId,
            counters: { allotment, held, sold, burned },
            orders: { held, sold },
          });
          expect(held + sold + burned).toBeLessThanOrEqual(allotment);
        }
        const [counted] = await at.database.query(
          'SELECT (SELECT sum(entries) FROM lane_item WHERE sale_id = $1) AS counters, (SELECT count(*) FROM ledger WHERE sale_id = $1) AS ledger',
          [sale],
        );
        expect(counted!['counters']).toBe(counted!['ledger']);
      }),
      { seed: 1, numRuns: 20 },
    );
  }, 60_000);
});
