import { randomUUID } from 'node:crypto';
import type { SaleDocument } from '@floodgate/contracts';
import { Jobs, isoTime, Outbox } from '@floodgate/platform';
import { eventually, neverStopping } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { areOtherSessionsSettled } from '../../purchase/order/sessions-sql.js';
import { readDemand } from '../../queue/demand/read-demand.js';
import { QueueJob } from '../../queue/queue.job.js';
import { readQueue } from '../../queue/state/queue-row.js';
import { MissingCodesStore } from '../../stock/codes/pool/missing-codes.store.js';
import { PassOnUnitsJob } from '../../stock/leftovers/pass-on-units.job.js';
import { Restock } from '../../stock/stock-change/restock.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { QueueFixture } from '../../support/queue-fixture.js';
import { ArchiveStore } from '../reconcile/archive.store.js';
import type { AuditSale } from '../reconcile/audit-sale.js';
import { FreeStockJob } from '../reconcile/free-stock.job.js';
import { HandOverStockController } from '../selling-end/hand-over-stock.controller.js';
import { SellingEnd } from '../selling-end/selling-end.js';

const hourMs = 3_600_000;
let at: PurchaseFixture;
let queues: QueueFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  queues = new QueueFixture(at);
});
afterEach(() => void jest.restoreAllMocks());
afterAll(() => at.drop());

const selling = (): SellingEnd => new SellingEnd(at.database, at.get(Outbox));

async function runJobs(): Promise<void> {
  await at.get(QueueJob).run(neverStopping);
  const audit = { isSettling: async () => false } as unknown as AuditSale;
  await new FreeStockJob(at.database, at.inventory, audit, at.get(Jobs)).run(neverStopping);
  await at.get(PassOnUnitsJob).run(neverStopping);
  await selling().run(neverStopping);
}

/** Ann holds the only unit of the first item and Bob waits for it. Nobody wants the ten socks. */
async function closedAgo(hours: number, more: Partial<SaleDocument> = {}): Promise<string> {
  const items = [{ quota: 1, inventory: 1 }, { skuId: 'socks' }];
  const saleId = await at.sale({ items, more: { winnersWindowSeconds: 43_200, ...more } });
  for (const accountId of ['ann', 'bob']) await queues.put(saleId, accountId);
  await queues.settle(saleId);
  await queues.settle(saleId);
  await queues.change(saleId, { closesAtMs: Date.now() - hours * hourMs });
  await runJobs();
  return saleId;
}

/** Lets Ann's order expire, and returns the state of Bob's entry. */
async function returnUnit(saleId: string): Promise<string> {
  await at.close(saleId, [(await queues.entry(saleId, 'ann'))!.reservationId!]);
  await queues.settle(saleId);
  return (await queues.entry(saleId, 'bob'))!.state;
}

const phaseOf = async (saleId: string): Promise<string> => (await readQueue(at.database, saleId))!.phase;

describe('the waitlist of a closed sale', () => {
  const plain = { winnersWindowSeconds: undefined };
  const list = { ...plain, returns: 'list' } as const;

  it.each([
    ["a winners' window", 71, 'ORDERED', {}],
    ["a winners' window", 73, 'ENDED', {}],
    ['one per household', 71, 'ORDERED', { ...plain, onePerHousehold: true }],
    ['default terms', 0.01, 'ENDED', plain],
    ['returns: list', 23, 'ORDERED', list],
    ['returns: list', 25, 'ENDED', list],
  ])('with %s, a unit that returns after %d hours leaves the next entry %s', async (_, hours, state, terms) => {
    expect(await returnUnit(await closedAgo(hours, terms))).toBe(state);
  });

  it.each([{}, list])('ends at the last pickup time: %j', async (terms) => {
    const saleId = await closedAgo(1, { ...terms, collectByMs: Date.now() + hourMs });
    expect(await phaseOf(saleId)).toBe('ranked');
    await queues.change(saleId, { collectByMs: Date.now() });
    expect(await returnUnit(saleId)).toBe('ENDED');
  });

  it.each(['ENDED', 'PAUSED'] as const)('shows its end to buyers and staff, until the sale is %s', async (state) => {
    const saleId = await closedAgo(1);
    const shown = async (): Promise<unknown[]> => [
      (await queues.entry(saleId, 'bob'))!.waitlistUntil,
      at.get(QueueJob).snapshots.find((line) => line.saleId === saleId)!.queue.waitlistUntil,
      (await readDemand(at.database, await queues.sale(saleId))).waitlistUntil,
    ];
    const until = isoTime((await queues.sale(saleId)).closesAtMs + 72 * hourMs);
    expect(await shown()).toEqual([until, until, until]);
    expect(await queues.put(saleId, 'newcomer')).toBe('sale-ended');
    await queues.change(saleId, { state });
    await runJobs();
    expect(await shown()).toEqual([undefined, undefined, undefined]);
    expect(await returnUnit(saleId)).toBe('ENDED');
  });

  it.each([{}, { ...plain, onePerHousehold: true }])(
    'keeps the sale in Redis until nobody is waiting: %j',
    async (terms) => {
      const saleId = await closedAgo(48, terms);
      const archive = new ArchiveStore(at.database, at.get(Outbox));
      await at.database.query('UPDATE sale SET archived_at = now() WHERE sale_id <> $1', [saleId]);
      expect([await archive.takeDue(0), await archive.overdueSeconds(0)]).toEqual([null, 0]);
      await queues.leave(saleId, 'bob');
      await runJobs();
      expect(await phaseOf(saleId)).toBe('over');
      expect(await archive.takeDue(24 * hourMs)).toBeNull();
      expect(await archive.takeDue(0)).toMatchObject({ saleId });
    },
  );

  it('keeps units set aside only if they would go back to a warehouse', async () => {
    const isFreed = async (saleId: string): Promise<boolean> => (await at.sales.find(saleId))!.stockFreed;
    expect(await isFreed(await closedAgo(1))).toBe(true);
    jest.spyOn(at.inventory, 'returnsFreedUnits', 'get').mockReturnValue(true);
    const saleId = await closedAgo(1);
    expect(await isFreed(saleId)).toBe(false);
    await queues.change(saleId, { state: 'ENDED' });
    await runJobs();
    expect(await isFreed(saleId)).toBe(true);
  });

  it('keeps a code for every unit', async () => {
    const saleId = await closedAgo(1);
    const needed = (): Promise<number> => at.tx((tx) => new MissingCodesStore().needed(tx, saleId, `${saleId}-2`));
    expect(await needed()).toBe(10);
    await queues.leave(saleId, 'bob');
    await runJobs();
    expect(await needed()).toBe(0);
  });

  it('keeps running beside a session that takes no leftovers', async () => {
    const activity = { id: 'A000000003', title: 'Series' };
    const first = await closedAgo(1, { activity });
    await at.sale({ items: [{ skuId: 'socks' }], more: { activity, opensAtMs: Date.now() + 45_000 } });
    await runJobs();
    expect(await phaseOf(first)).toBe('ranked');
  });

  it('hands over to the next session just before it opens, for good', async () => {
    const activity = { id: 'A000000001', title: 'Series', oneSessionPerBuyer: true };
    const first = await closedAgo(1, { activity });
    const next = await at.sale({
      items: [{ skuId: 'socks' }],
      more: { activity, leftoversFrom: first, opensAtMs: Date.now() + 600_000 },
    });
    await at.tx((tx) => at.sales.noteLoaded(tx, next, 0, 1));
    const handOver = async (): Promise<unknown[]> => {
      await runJobs();
      const [socks] = await at.database.query<{ units: number }>(
        'SELECT allotment AS units FROM lane_item WHERE sale_id = $1',
        [next],
      );
      return [await phaseOf(first), await areOtherSessionsSettled(at.database, activity.id, next), socks!.units];
    };
    expect(await handOver()).toEqual(['ranked', false, 10]);
    await queues.change(next, { opensAtMs: Date.now() + 45_000 });
    await eventually(async () => expect(await handOver()).toEqual(['over', true, 20]));
    await queues.change(next, { state: 'WITHDRAWN' });
    expect(await returnUnit(first)).toBe('ENDED');
  });
});

describe('the end of the selling', () => {
  const plain = { winnersWindowSeconds: undefined };
  const timesPublished = async (saleId: string): Promise<number> =>
    (await at.messages('sale.selling-ended', saleId)).length;
  const handOver = async (saleId: string): Promise<number[] | undefined> =>
    (await new HandOverStockController(at.database, at.sales, selling()).handOver({ saleId })).items
      ?.map(({ left }) => left)
      .toSorted((one, other) => one - other);

  it.each(['ENDED', 'WITHDRAWN'] as const)('is published once, when a running waitlist is %s', async (state) => {
    const saleId = await closedAgo(1);
    expect([await timesPublished(saleId), await handOver(saleId)]).toEqual([0, undefined]);
    await queues.change(saleId, { state });
    await runJobs();
    expect(await handOver(saleId)).toEqual([0, 10]);
    await runJobs();
    expect(await timesPublished(saleId)).toBe(1);
  });

  it('comes with the close of a sale that has no queue, and again after a late extension', async () => {
    const saleId = await at.sale({ more: { firstCome: true } });
    for (const times of [0, 1]) {
      await queues.change(saleId, { closesAtMs: Date.now() + hourMs });
      await runJobs();
      expect([await timesPublished(saleId), await handOver(saleId)]).toEqual([times, undefined]);
      await queues.change(saleId, { closesAtMs: Date.now() - 1 });
      await runJobs();
      expect(await timesPublished(saleId)).toBe(times + 1);
    }
  });

  it('waits for late payments, unless a copy takes the stock', async () => {
    const saleId = await closedAgo(1, { ...plain, latePayment: 'reacquire' });
    expect([await phaseOf(saleId), await timesPublished(saleId)]).toEqual(['over', 0]);
    await handOver(saleId);
    expect(await timesPublished(saleId)).toBe(1);
  });

  it('gives units to a copy or to the next session, never to both', async () => {
    const activity = { id: 'A000000002', title: 'Series' };
    const first = await closedAgo(1, { ...plain, activity });
    await handOver(first);
    const next = await at.sale({
      items: [{ skuId: 'socks' }],
      more: { activity, leftoversFrom: first, opensAtMs: Date.now() + 600_000 },
    });
    await at.tx((tx) => at.sales.noteLoaded(tx, next, 0, 1));
    await runJobs();
    expect(await at.database.query('SELECT allotment FROM lane_item WHERE sale_id = $1', [next])).toEqual([
      { allotment: 10 },
    ]);
  });
});

describe('a restock after the close', () => {
  async function restock(saleId: string, nth: number): Promise<string> {
    const { copy, ridSecret } = await queues.sale(saleId);
    const items = [{ itemId: `${saleId}-${nth}`, quantity: 1 }];
    const request = { sale: copy!, ridSecret, accountId: 'merchant', key: randomUUID(), items, reason: 'Found' };
    const added = await at.tx((tx) => at.get(Restock).add(tx, request));
    return added.ok ? 'ok' : added.code;
  }

  it('is accepted only while the waitlist runs, and only for units that exist', async () => {
    const saleId = await closedAgo(1);
    expect([await restock(saleId, 1), await restock(saleId, 2)]).toEqual(['INSUFFICIENT_STOCK', 'ok']);
    await queues.change(saleId, { state: 'ENDED' });
    expect(await restock(saleId, 2)).toBe('INVALID_TRANSITION');
    expect(await restock(await closedAgo(1, { winnersWindowSeconds: undefined }), 2)).toBe('INVALID_TRANSITION');
  });
});

describe("the waitlist's end that a merchant has set", () => {
  const checkoutMs = 600_000;
  const payByOf = async (saleId: string, accountId: string): Promise<number> =>
    (await at.orders.find((await queues.entry(saleId, accountId))!.reservationId!))!.payBy!.getTime();

  it.each([
    [100, checkoutMs + 60_000, 'ORDERED'],
    [1, checkoutMs, 'ENDED'],
  ])('%d hours after the close and %d ms ahead, leaves the next entry %s', async (hours, aheadMs, state) => {
    const saleId = await closedAgo(hours, { winnersWindowSeconds: undefined, waitlistEndsAtMs: Date.now() + hourMs });
    await queues.change(saleId, { waitlistEndsAtMs: Date.now() + aheadMs });
    expect(await returnUnit(saleId)).toBe(state);
  });

  it('is the latest deadline of new wins, and leaves earlier ones alone', async () => {
    const saleId = await closedAgo(1);
    await at.database.query("UPDATE queue_entry SET joined_at = joined_at - interval '1 hour' WHERE sale_id = $1", [
      saleId,
    ]);
    await at.database.query("UPDATE orders SET pay_by = now() + interval '12 hours' WHERE sale_id = $1", [saleId]);
    const first = await payByOf(saleId, 'ann');
    const waitlistEndsAtMs = Date.now() + hourMs;
    await queues.change(saleId, { waitlistEndsAtMs });
    await queues.change(saleId, {}); // As an earlier release sends it.
    expect(await payByOf(saleId, 'ann')).toBe(first);
    await returnUnit(saleId);
    expect(await payByOf(saleId, 'bob')).toBe(waitlistEndsAtMs);
  });
});
