import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { RequestOf, SaleDocument } from '@floodgate/contracts';
import { beforeMigration, callOf, eventually } from '@floodgate/platform/testing';
import { addLeftoversFrom } from '../../migrations/add-leftovers-from.migration.js';
import { migrations } from '../../migrations/migrations.js';
import { SyncRowStore } from '../../records/reconcile/sync-row.store.js';
import { accepted } from '../../support/accepted.js';
import { OrderHarness, price } from '../../support/order-harness.js';
import { payOrder } from '../../support/sale-export-harness.js';
import { OneSidedPassesJob } from '../../upgrade/one-sided-passes.job.js';
import { SaleStore } from '../sale/sale.store.js';
import { PassOnUnitsJob } from './pass-on-units.job.js';
import { StockRecorder } from '../stock-change/stock-recorder.js';

let at: OrderHarness;
let job: PassOnUnitsJob;
beforeAll(async () => {
  at = await OrderHarness.start();
  job = at.service.get(PassOnUnitsJob);
}, 60_000);
afterAll(() => at.stop());

const hour = 3_600_000;
const run = () => job.run(new AbortController().signal);
const newId = () => randomBytes(5).toString('hex');

/** Armed sessions of an activity with 10 units of the same SKU each. The first is open, and each later one names the one before it. */
async function sessions(changes: Partial<SaleDocument> = {}, kind: 'goods' | 'voucher' = 'goods', count = 2) {
  const activity = { id: newId(), title: 'Hours' };
  const skuId = `sku-${newId()}`;
  const made: SaleDocument[] = [];
  for (let number = 0; number < count; number++) {
    const saleId = newId();
    const item = { itemId: `${saleId}-1`, skuId, title: 'Item', imageUrl: null, kind, price, listPrice: null };
    const opensAtMs = Date.now() + number * hour - 1_000;
    const items = [{ ...item, quota: 10, perAccount: null }];
    const terms = { opensAtMs, closesAtMs: opensAtMs + hour, leftoversFrom: made.at(-1)?.saleId };
    made.push(await at.sale({ saleId, activity, items, ...terms, ...changes }));
    await at.database.query('UPDATE sale SET armed = true WHERE sale_id = $1', [saleId]);
  }
  return { first: made[0]!, second: made[1]!, third: made[2]!, skuId };
}

/** Ends the sale, as if its units were free already. */
const end = ({ saleId }: SaleDocument, more = '') =>
  at.database.query(`UPDATE sale SET closes_at_ms = opens_at_ms + 1, stock_freed = true${more} WHERE sale_id = $1`, [
    saleId,
  ]);
const quota = async ({ saleId }: SaleDocument) => {
  const [row] = await at.database.query<{ quota: number }>('SELECT quota FROM sale_item WHERE sale_id = $1', [saleId]);
  return row!.quota;
};
/** The units that each change has added to the ledger of a session since its arming, by operation. */
const changesOf = ({ saleId }: SaleDocument) =>
  at.database.query<{ id: string; units: number }>(
    `SELECT split_part(operation_id, '#', 1) AS id, sum(CASE entry WHEN 'STOCK_IN' THEN quantity ELSE -quantity END)::int AS units
     FROM ledger WHERE sale_id = $1 AND entry LIKE 'STOCK%' AND operation_id NOT LIKE 'arm:%' GROUP BY 1`,
    [saleId],
  );

describe('the units that are left of a session', () => {
  it('go to the next one after its end, once, and those of unpaid orders follow when they are free', async () => {
    const { first, second } = await sessions();
    const unpaid = await at.order(first);
    const paid = await at.order(first);
    await at.database.transaction((tx) => at.purchaseService.markPaid(tx, first.saleId, [paid.rid]));
    await run();
    expect(await quota(second)).toBe(10);
    await end(first);
    await Promise.all([run(), run()]);
    await run();
    expect(await quota(second)).toBe(18);
    expect(await at.units(second)).toMatchObject({ free: 18 });
    await at.database.transaction((tx) =>
      at.purchaseService.closeOrders(tx, first.saleId, [unpaid.rid], 'payment-timeout'),
    );
    await run();
    await run();
    expect(await quota(second)).toBe(19);
    await eventually(() =>
      expect(
        at.service.heard.flatMap(({ name, body }) =>
          name === 'stock.changed' && body.saleId === second.saleId ? [body] : [],
        ),
      ).toMatchObject([
        { items: [{ quotaBefore: 10, quota: 18, received: 8 }], reason: `8 units left of session ${first.saleId}` },
        { items: [{ quotaBefore: 18, quota: 19, received: 9 }] },
      ]),
    );
  });

  it('include units that are refunded by item, before and after the end, each once', async () => {
    const { first, second } = await sessions();
    const placed = at.reserved(first);
    const units = (quantity: number) => [{ itemId: first.items[0]!.itemId, quantity }];
    placed.reservation.items = units(4);
    await at.database.transaction((tx) => at.purchaseService.place(tx, first.saleId, 0, [placed.reservation]));
    await payOrder(at, placed);
    const refund = async (what: Pick<RequestOf<'refund-order'>, 'items' | 'units'>) => {
      const request = { actor: { accountId: 'o-1', roles: ['operator'] }, rid: placed.rid, key: newId(), reason: 'r' };
      accepted(await at.service.client.request('refund-order', { ...request, ...what }));
    };
    /** Redis must offer nothing in the old session, where the reservation holds all of its units until its order ends. */
    const expectPassedOn = async (passed: number, heldInRedis: number) => {
      await run();
      expect([await quota(first), await quota(second)]).toEqual([10 - passed, 10 + passed]);
      expect(await at.units(first)).toEqual({ free: 0, held: 0, sold: 10 - passed });
      const allotments = await at.service.get(SyncRowStore).allotments(at.database, first.saleId);
      expect(allotments).toMatchObject([{ allotment: heldInRedis }]);
    };
    await refund({ items: units(1) });
    await end(first);
    await expectPassedOn(7, 4);
    await refund({ items: units(1) });
    await expectPassedOn(8, 4);
    await refund({ units: 'sell' });
    await eventually(async () => expect(await at.state(placed)).toMatch(/^CLOSED/), 20_000);
    await expectPassedOn(10, 0);
  });

  it('leave the old session, in its ledger and in Redis, under the same operation id', async () => {
    const { first, second } = await sessions({ lanes: 2 });
    await at.order(first);
    await end(first);
    await run();
    const [received] = await changesOf(second);
    expect([received?.units, await changesOf(first)]).toEqual([9, [{ id: received!.id, units: -9 }]]);
    expect([await quota(first), await at.units(first)]).toMatchObject([1, { free: 0, held: 1 }]);
    await eventually(() => {
      const heard = at.service.heard.filter(({ body }) => 'saleId' in body && body.saleId === first.saleId);
      const allotments = heard.flatMap(({ name, body }) => (name === 'sync-stock' ? (body.allotments ?? []) : []));
      expect(allotments.map(({ allotment }) => allotment).sort((a, b) => a - b)).toEqual([0, 1]);
      expect(heard.find(({ name }) => name === 'stock.changed')?.body).toMatchObject({
        items: [{ quota: 1, passedOn: 9 }],
      });
    });
  });

  it.each([0, 3])(
    'leave it later if an older version has passed them on, except %i that it sold again',
    async (sold) => {
      const { first, second } = await sessions();
      for (let count = 0; count < sold; count++) await at.order(first);
      const to = { saleId: second.saleId, itemId: `${second.saleId}-1` };
      const rid = `${second.saleId}.old`;
      const reason = `10 units left of session ${first.saleId}`;
      await at.database.transaction(async (tx) => {
        const change = { ...to, rid, lane: 0, delta: 10, accountId: 'platform', reason };
        await at.service.get(StockRecorder).add(tx, change, 1);
        await tx.query('UPDATE sale_item SET passed_on = 10 WHERE sale_id = $1', [first.saleId]);
      });
      await end(first);
      await run();
      expect(await quota(second)).toBe(20);
      const upgrade = new OneSidedPassesJob(at.database, at.service.get(StockRecorder));
      for (const each of [upgrade, job, upgrade]) await each.run(new AbortController().signal);
      expect(await changesOf(first)).toEqual([{ id: rid, units: sold - 10 }]);
      expect([await quota(first), await quota(second)]).toEqual([sold, 20]);
    },
  );

  it('stay there unless a later session names it', async () => {
    const { first, second, third } = await sessions({}, 'goods', 3);
    await at.database.query('UPDATE sale SET leftovers_from = NULL WHERE sale_id = $1', [second.saleId]);
    await end(first);
    await end(second);
    await run();
    expect([await quota(first), await quota(second), await quota(third)]).toEqual([10, 0, 20]);
  });

  it('get past a cancelled session, whose own units stay', async () => {
    const { first, second, third } = await sessions({}, 'goods', 3);
    await end(second, ", state = 'WITHDRAWN'");
    await end(first);
    await run();
    expect([await quota(first), await quota(second), await quota(third)]).toEqual([0, 10, 20]);
  });

  it.each([
    [{ returns: 'list' }, 10],
    [{ latePayment: 'reacquire' }, 20],
  ] as const)('wait for a waitlist, but not for late payments: %j', async (changes, quotaAfterEnd) => {
    const { first, second } = await sessions(changes);
    await end(first);
    await run();
    expect(await quota(second)).toBe(quotaAfterEnd);
    await end(first, ', archived_at = clock_timestamp()');
    await run();
    expect(await quota(second)).toBe(20);
  });

  it('move only as far as the inventory still has them', async () => {
    const { first, second, skuId } = await sessions();
    const actor = { accountId: 'operator', roles: ['operator'] };
    await at.service.client.request('setInventory', callOf({ actor, path: { skuId }, body: { units: 14 } }));
    await end(first);
    await run();
    expect([await quota(first), await quota(second)]).toEqual([6, 14]);
    expect(await at.service.client.request('getInventory', callOf({ path: { skuId } }))).toMatchObject({
      value: { free: 0 },
    });
  });

  it('are not passed on without codes, from a withdrawn session, or to one that is over', async () => {
    const vouchers = await sessions({}, 'voucher');
    const withdrawn = await sessions();
    const over = await sessions();
    await end(vouchers.first);
    await end(withdrawn.first, ", state = 'WITHDRAWN'");
    // The later session ends first, because the job also runs in the background.
    await end(over.second);
    await end(over.first);
    await run();
    for (const { second } of [vouchers, withdrawn, over]) expect(await quota(second)).toBe(10);
  });
});

describe('back-to-back sessions', () => {
  /** Each session offers these SKUs with these quotas. */
  async function channel(...offers: Record<string, number>[]): Promise<SaleDocument[]> {
    const activity = { id: newId(), title: 'Hours' };
    const made: SaleDocument[] = [];
    for (const [number, offer] of offers.entries()) {
      const saleId = newId();
      const item = { title: 'Item', imageUrl: null, kind: 'goods', price, listPrice: null, perAccount: null } as const;
      const items = Object.entries(offer).map(([sku, units], index) => ({
        ...item,
        itemId: `${saleId}-${index + 1}`,
        skuId: `${sku}-${activity.id}`,
        quota: units,
      }));
      const opensAtMs = Date.now() + number * hour - 1_000;
      const terms = { opensAtMs, closesAtMs: opensAtMs + hour, leftoversFrom: made.at(-1)?.saleId };
      made.push(await at.sale({ saleId, activity, items, ...terms }));
    }
    await at.database.query('UPDATE sale SET armed = true WHERE activity_id = $1', [activity.id]);
    return made;
  }
  const awaited = async ({ saleId }: SaleDocument) =>
    (await at.service.get(SaleStore).laneLoads(at.database, [{ saleId, lane: 0 }]))[0]!.leftovers?.dueAtMs;
  async function freeIn(all: readonly SaleDocument[]): Promise<number[]> {
    const rows = await at.database.query<{ free: number }>(
      `SELECT sum(allotment - held - sold - burned)::int AS free FROM lane_item WHERE sale_id = ANY ($1::text[])
       GROUP BY sale_id ORDER BY array_position($1::text[], sale_id)`,
      [all.map(({ saleId }) => saleId)],
    );
    return rows.map(({ free }) => free);
  }
  const heardOf = ({ saleId }: SaleDocument) =>
    at.service.heard.filter(({ body }) => 'saleId' in body && body.saleId === saleId);
  /** Tries to order this many single units, whatever Redis would have said. */
  const rush = ({ saleId, ...sale }: SaleDocument, count: number) => {
    const reservations = Array.from({ length: count }, () => at.reserved({ saleId, ...sale }).reservation);
    return at.database.transaction((tx) => at.purchaseService.place(tx, saleId, 0, reservations));
  };

  it('share 289 units and never sell more, even if reservations arrive during and after each move', async () => {
    const all = await channel({ kettle: 289 }, { kettle: 0 }, { kettle: 0 });
    for (const session of all) {
      await rush(session, 70);
      await end(session);
      await Promise.all([run(), rush(session, 20), run()]);
      await rush(session, 120);
    }
    const held = await Promise.all(all.map(async (session) => (await at.units(session)).held));
    expect(Math.min(...held)).toBeGreaterThanOrEqual(70);
    expect(held.reduce((sum, units) => sum + units)).toBe(289);
  });

  it('move all matching products in one message, which also ends the wait for them', async () => {
    const many = Object.fromEntries(Array.from({ length: 300 }, (_, nth) => [`p${nth}`, 2]));
    const [first, second] = (await channel({ ...many, only: 5 }, { ...many, other: 0 })) as [
      SaleDocument,
      SaleDocument,
    ];
    const matching = second.items.slice(0, 300);
    await run();
    expect(await awaited(second)).toEqual(Object.fromEntries(matching.map(({ itemId }) => [itemId, second.opensAtMs])));
    await end(first);
    await run();
    expect(await awaited(second)).toEqual({});
    expect(await freeIn([first, second])).toEqual([5, 1_200]);
    await eventually(() => {
      const changes = heardOf(second).flatMap(({ name, body }) => (name === 'stock.changed' ? body.items.length : []));
      const syncs = heardOf(second).flatMap(({ name, body }) =>
        name === 'sync-stock' && body.allotments?.length ? body : [],
      );
      expect(changes).toEqual([300]);
      expect(syncs.map(({ allotments, leftovers }) => [allotments!.length, leftovers?.dueAtMs])).toEqual([[300, {}]]);
    });
  });

  it('expect leftovers from the moment they are armed', async () => {
    const { first } = await sessions();
    const late = await at.sale({ activity: first.activity!, leftoversFrom: first.saleId });
    expect(await awaited(late)).toEqual({ [late.items[0]!.itemId]: late.opensAtMs });
  });

  it('neither pass on, take nor expect a pulled product', async () => {
    const all = await channel({ mug: 3, pan: 4, pot: 5 }, { mug: 0, pan: 0, pot: 0 });
    const pulled = [all[0]!.items[0]!.itemId, all[1]!.items[1]!.itemId];
    await at.database.query("UPDATE sale_item SET pulled_by = 'merchant' WHERE item_id = ANY ($1)", [pulled]);
    await run();
    expect(Object.keys((await awaited(all[1]!))!)).toEqual([all[1]!.items[2]!.itemId]);
    await end(all[0]!);
    await run();
    expect(await freeIn(all)).toEqual([7, 5]);
  });

  it('pass a product over a session that lacks it, and otherwise to the nearest one', async () => {
    const all = await channel({ mug: 3, pan: 4 }, { mug: 0 }, { mug: 0, pan: 0 });
    await end(all[0]!);
    await run();
    expect(await freeIn(all)).toEqual([0, 3, 4]);
    expect(Object.keys((await awaited(all[2]!))!)).toEqual([all[2]!.items[0]!.itemId]);
  });
});

it('stored sessions keep rolling over, except into a lower price', async () => {
  const [same, cheaper] = [await sessions({}, 'goods', 3), await sessions({}, 'goods', 3)];
  const ids = [same, cheaper].flatMap(({ first, second, third }) => [first, second, third].map(({ saleId }) => saleId));
  await beforeMigration(addLeftoversFrom, { migrations, present: at.database }, async (earlier) => {
    await earlier.copy(['sale', 'sale_item'], 'sale_id = ANY ($1)', [ids]);
    await earlier.database.query(`UPDATE sale SET state = 'WITHDRAWN' WHERE sale_id = $1`, [ids[1]]);
    await earlier.database.query('UPDATE sale_item SET price = 1 WHERE sale_id = ANY ($1)', [ids.slice(4)]);
    await earlier.upgrade();
    const rows = await earlier.database.query<{ source: string | null }>(
      'SELECT leftovers_from AS source FROM sale ORDER BY array_position($1::text[], sale_id)',
      [ids],
    );
    expect(rows.map(({ source }) => source)).toEqual([null, null, ids[0], null, null, ids[4]]);
  });
});
