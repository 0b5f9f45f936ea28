import { metrics, setLogLevel } from '@floodgate/platform';
import { neverStopping } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, jest } from '@jest/globals';
import { PurchaseFixture } from '../support/purchase-fixture.js';
import { QueueFixture } from '../support/queue-fixture.js';
import { Dispatcher } from './dispatch/dispatcher.js';
import { QueueJob } from './queue.job.js';
import { lockQueue } from './state/queue-row.js';

let at: PurchaseFixture;
let queues: QueueFixture;
/** The monotonic clock stands still unless a test moves it. */
let nowMs = 1e9;
beforeAll(async () => {
  setLogLevel('error');
  at = await PurchaseFixture.start();
  queues = new QueueFixture(at);
});
afterAll(() => at.drop());
beforeEach(() => void jest.spyOn(performance, 'now').mockImplementation(() => nowMs));
afterEach(async () => {
  jest.restoreAllMocks();
  await at.database.query("UPDATE queue SET phase = 'over'");
});

const runJob = (): Promise<boolean> => at.get(QueueJob).run(neverStopping);

async function bySale(name: string): Promise<Record<string, number>> {
  const { values } = await metrics.getSingleMetric(`floodgate_${name}`)!.get();
  return Object.fromEntries(values.map(({ labels, value }) => [labels['sale'] ?? 'all', value]));
}

async function saleWith(entries: number, more: { opensAtMs?: number } = {}): Promise<string> {
  const sale = await at.sale({ items: [{ quota: 1 }], more: { opensAtMs: Date.now() - 600_000, ...more } });
  await queues.putCrowd(sale, entries, () => [1]);
  return sale;
}

it('reports the waiting entries of each sale until it ends, and no lag before its opening', async () => {
  const [small, large] = [await saleWith(2, { opensAtMs: 3e12 }), await saleWith(5, { opensAtMs: 3e12 })];
  await runJob();
  expect(await bySale('waiting_line_entries')).toEqual({ [small]: 2, [large]: 5 });

  await queues.change(large, { state: 'WITHDRAWN' });
  for (let run = 0; run < 3; run++) await runJob();
  nowMs += 90_000;
  expect(await bySale('waiting_line_entries')).toEqual({ [small]: 2 });
  expect(await bySale('dispatcher_lag_seconds')).toEqual({ [small]: 0 });
});

it('reports a lag while winners get no orders, but not for entries that wait for a sold-out item', async () => {
  const [stuck, soldOut] = [await saleWith(3), await saleWith(3)];
  queues.cutOff.add(stuck);
  await queues.settle(soldOut);
  for (let run = 0; run < 3; run++) await runJob();
  nowMs += 90_000;
  await runJob();
  expect(await bySale('dispatcher_lag_seconds')).toEqual({ [stuck]: 90, [soldOut]: 0 });

  queues.cutOff.delete(stuck);
  await queues.settle(stuck);
  await runJob();
  expect(await bySale('dispatcher_lag_seconds')).toEqual({ [stuck]: 0, [soldOut]: 0 });
});

it('reports a lag and a stall if every round fails, even the first', async () => {
  const sale = await saleWith(1);
  jest.spyOn(at.get(Dispatcher), 'dispatch').mockRejectedValue(new Error('broken round'));
  await expect(runJob()).rejects.toThrow('broken round');
  nowMs += 90_000;
  expect(await bySale('dispatcher_lag_seconds')).toEqual({ [sale]: 90 });
  expect(await bySale('waiting_line_stalled_seconds')).toEqual({ all: 90 });
});

it('labels at most 50 sales, and prefers long queues', async () => {
  for (let count = 0; count < 50; count++) await saleWith(1, { opensAtMs: 3e12 });
  const longest = await saleWith(2, { opensAtMs: 3e12 });
  await runJob();
  for (const name of ['waiting_line_entries', 'dispatcher_lag_seconds'])
    expect(Object.keys(await bySale(name))).toHaveLength(50);
  expect(await bySale('waiting_line_entries')).toMatchObject({ [longest]: 2 });
});

it("counts the time from getting a queue's lock until the commit", async () => {
  const sale = await saleWith(1);
  const lockedSeconds = async (): Promise<number> => (await bySale('waiting_line_locked_seconds_total'))['all']!;
  const before = await lockedSeconds();
  await at.database.transaction(async (tx) => {
    nowMs += 5_000;
    await lockQueue(tx, sale);
    nowMs += 250;
  });
  expect((await lockedSeconds()) - before).toBeCloseTo(0.25);
});
