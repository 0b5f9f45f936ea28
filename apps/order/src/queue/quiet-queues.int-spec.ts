import { Database, metrics, Publisher, setLogLevel } from '@floodgate/platform';
import { neverStopping } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, jest } from '@jest/globals';
import { LedgerStore } from '../stock/ledger/ledger.store.js';
import { PurchaseFixture } from '../support/purchase-fixture.js';
import { QueueFixture } from '../support/queue-fixture.js';
import { Dispatcher } from './dispatch/dispatcher.js';
import { QueueRound } from './dispatch/queue-round.js';
import { QueueJob } from './queue.job.js';
import { QueueSales } from './state/queue-sales.js';
import { RunningQueuesStore } from './state/running-queues.store.js';

let at: PurchaseFixture;
let queues: QueueFixture;
/** How far the job's clocks, this process's and the database's, are ahead. */
let aheadMs = 0;
beforeAll(async () => {
  setLogLevel('error');
  at = await PurchaseFixture.start();
  queues = new QueueFixture(at);
});
afterAll(() => at.drop());
beforeEach(() => {
  jest.spyOn(performance, 'now').mockImplementation(() => 1e9 + aheadMs);
  const database = at.get(Database);
  const query = database.query.bind(database);
  jest.spyOn(database, 'query').mockImplementation(async (statement, values) => {
    const rows = await query<{ nowMs: number }>(statement, values);
    const isOfJob = typeof statement !== 'string' && /-queues$|^queue-snapshot$/.test(statement.name ?? '');
    return isOfJob ? rows.map((row) => ({ ...row, nowMs: row.nowMs + aheadMs })) : rows;
  });
});
afterEach(async () => {
  jest.restoreAllMocks();
  await at.database.query("UPDATE queue SET phase = 'over'");
});

/** Returns whether the job expects more work. */
function runAfter(ms: number): Promise<boolean> {
  aheadMs += ms;
  return at.get(QueueJob).run(neverStopping);
}

async function comeToRest(): Promise<void> {
  for (let run = 0; run < 8; run++) await runAfter(2_500);
  expect(await runAfter(0)).toBe(false);
}

/** `b0` has won the first item's only unit, and `b1` waits for it. Nobody wants the second item. */
async function soldOutSale(): Promise<string> {
  const more = { opensAtMs: Date.now() - 600_000, closesAtMs: 4e12 };
  const sale = await at.sale({ items: [{ quota: 1 }, { quota: 5 }], more });
  await queues.putCrowd(sale, 2, () => [1]);
  await queues.settle(sale);
  await comeToRest();
  return sale;
}

async function upcomingSale(opensAtMs: number): Promise<string> {
  const sale = await at.sale({ items: [{ quota: 1 }], more: { opensAtMs, closesAtMs: 4e12 } });
  await queues.put(sale, 'early');
  await comeToRest();
  return sale;
}

it('only lists quiet queues, and reports no lag for them', async () => {
  await soldOutSale();
  await upcomingSale(3e12);
  const statements = jest.spyOn(at.get(Database), 'query').mockClear();
  const messages = jest.spyOn(at.get(Publisher), 'publishStockUpdate');
  for (let run = 0; run < 12; run++) expect(await runAfter(5_000)).toBe(false);
  expect(statements.mock.calls).toMatchObject(Array.from({ length: 12 }, () => [{ name: 'running-queues' }]));
  expect(messages.mock.calls).toMatchObject(Array.from({ length: 12 }, () => [{ lines: [] }]));
  aheadMs += 5_000;
  expect(at.get(QueueJob).stalled).toEqual([]);
});

it('reports a stall of a quiet queue if the job stops checking it', async () => {
  const saleId = await soldOutSale();
  aheadMs += 66_000;
  expect(at.get(QueueJob).stalled).toEqual([{ saleId, ms: 60_000 }]);
  expect(await metrics.getSingleMetric('floodgate_waiting_line_stalled_seconds')!.get()).toMatchObject({
    values: [{ value: 60 }],
  });
});

it('gives a returned unit to the next buyer in the very next run, and reads no other queue', async () => {
  const [sale] = [await soldOutSale(), await soldOutSale()];
  await queues.restock(sale, [1]);
  const read = jest.spyOn(at.get(RunningQueuesStore), 'read');
  await runAfter(0);
  expect(await queues.winners(sale)).toEqual(['b0', 'b1']);
  expect(read.mock.calls).toEqual([[[sale]]]);
});

it('finds a unit that was returned by an instance which then died', async () => {
  const sale = await soldOutSale();
  // Until the waitlist is announced, a poll would find the unit too.
  await comeToRest();
  const note = jest.spyOn(at.get(LedgerStore).revisions, 'note').mockReturnValue();
  await queues.restock(sale, [1]);
  note.mockRestore();
  await runAfter(0);
  expect(await queues.winners(sale)).toEqual(['b0']);
  await runAfter(5_000);
  expect(await queues.winners(sale)).toEqual(['b0', 'b1']);
});

it('runs no round while only unwanted units are free', async () => {
  const sale = await soldOutSale();
  const rounds = jest.spyOn(at.get(QueueRound), 'run');
  await queues.put(sale, 'late');
  await queues.restock(sale, [0, 1]);
  await at.get(Dispatcher).dispatch(sale);
  await comeToRest();
  expect(rounds).not.toHaveBeenCalled();

  await queues.put(sale, 'other', [0, 1]);
  await runAfter(0);
  expect(await queues.winners(sale)).toEqual(['b0', 'other']);
});

it('stays awake from ten seconds before a draw', async () => {
  const sale = await upcomingSale(Date.now() + aheadMs + 500_000);
  const { drawAtMs } = at.get(QueueJob).snapshots.find(({ saleId }) => saleId === sale)!;
  expect(await runAfter(drawAtMs - Date.now() - aheadMs - 9_000)).toBe(true);
});

it('reads a sale again after a change before its arming, and once more when cached copies have expired', async () => {
  const sale = await upcomingSale(3e12);
  const find = jest.spyOn(at.get(QueueSales), 'find');
  await at.sales.noteChangeBeforeArming(sale);
  await runAfter(0);
  expect(find).toHaveBeenCalledTimes(1);
  await comeToRest();
  expect(find).toHaveBeenCalledTimes(2);
});
