import type { SaleDocument } from '@floodgate/contracts';
import { isoTime, Outbox } from '@floodgate/platform';
import { eventually, neverStopping } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { areOtherSessionsSettled } from '../../purchase/order/sessions-sql.js';
import { readDemand } from '../../queue/demand/read-demand.js';
import { QueueJob } from '../../queue/queue.job.js';
import { readQueue } from '../../queue/state/queue-row.js';
import { MissingCodesStore } from '../../stock/codes/pool/missing-codes.store.js';
import { PassOnUnitsJob } from '../../stock/stock-change/pass-on-units.job.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { QueueFixture } from '../../support/queue-fixture.js';
import { ArchiveStore } from '../reconcile/archive.store.js';
import type { AuditSale } from '../reconcile/audit-sale.js';
import { FreeStockJob } from '../reconcile/free-stock.job.js';

const hourMs = 3_600_000;
let at: PurchaseFixture;
let queues: QueueFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  queues = new QueueFixture(at);
});
afterEach(() => void jest.restoreAllMocks());
afterAll(() => at.drop());

async function runJobs(): Promise<void> {
  await at.get(QueueJob).run(neverStopping);
  // No lane is loaded here, so the job never asks the audit.
  await new FreeStockJob(at.database, at.inventory, {} as AuditSale).run(neverStopping);
  await at.get(PassOnUnitsJob).run(neverStopping);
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
      at.get(QueueJob).snapshots.find((line) => line.saleId === saleId)!.queue!.waitlistUntil,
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

  it('keeps a code for every unit of a sale that promises one', async () => {
    const saleId = await closedAgo(1, { needsAllCodes: true });
    const needed = (): Promise<number> => at.tx((tx) => new MissingCodesStore().needed(tx, saleId, `${saleId}-2`));
    expect(await needed()).toBe(10);
    await queues.leave(saleId, 'bob');
    await runJobs();
    expect(await needed()).toBe(0);
  });

  it('hands over to the next session just before it opens, for good', async () => {
    const activity = { id: 'A000000001', title: 'Series', oneSessionPerBuyer: true };
    const first = await closedAgo(1, { activity });
    const next = await at.sale({ items: [{ skuId: 'socks' }], more: { activity, opensAtMs: Date.now() + 600_000 } });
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
