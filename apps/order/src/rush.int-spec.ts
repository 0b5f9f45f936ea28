import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { SaleDocument } from '@floodgate/contracts';
import { Jobs } from '@floodgate/platform';
import { eventually, rowsRead } from '@floodgate/platform/testing';
import { SchedulerRegistry } from '@nestjs/schedule';
import { PaymentWebhookHandler } from './payment/race/payment-webhook-handler.js';
import { SettlementService } from './payment/settlement/settlement.service.js';
import { SettlementStore } from './payment/settlement/settlement.store.js';
import { OrderHarness, type Placed } from './support/order-harness.js';
import { paymentWebhook } from './support/payment-webhook.js';

const openOrders = 2_000;
/** Rows of one table that may be read for one buyer. */
const rowsMax = 200;
/** A job runs seldom, so it may read each open order a few times, but not once for each other order. */
const jobRowsMax = 5 * openOrders;
/** Whether this job has work depends on the time of day, so the test runs {@link dailyComparison} in its place. */
const dailyJob = 'settlement-timer';
const yesterday = new Date(Date.now() - 86_400_000).toISOString().slice(0, 10);

let at: OrderHarness;
let jobs: string[];
beforeEach(async () => {
  at = await OrderHarness.start();
  // The test runs the jobs itself, so that it knows which one has read the rows.
  const timers = at.service.get(SchedulerRegistry);
  jobs = [...new Set([...timers.getIntervals(), ...timers.getCronJobs().keys()])].filter((job) => job !== dailyJob);
  for (const job of timers.getIntervals()) timers.deleteInterval(job);
  // As in a rush, Postgres has no time for new statistics.
  for (const table of ['orders', 'payment', 'refund', 'reacquisition', 'code_claim'])
    await at.database.query(`ALTER TABLE ${table} SET (autovacuum_enabled = false)`);
});
afterEach(() => at.stop());

const webhook = (placed: Placed, paymentId: string, type: 'captured' | 'declined') => {
  at.provider.settle(paymentId, type);
  return at.service.get(PaymentWebhookHandler).handle('sandbox', paymentWebhook(placed, paymentId, type));
};

/** An order with an open payment. */
async function unpaidOrder(sale: SaleDocument): Promise<Placed> {
  const placed = await at.order(sale);
  await at.payment(placed);
  return placed;
}

async function paidOrder(sale: SaleDocument): Promise<Placed> {
  const placed = await at.order(sale);
  const { paymentId } = await at.payment(placed);
  expect(await webhook(placed, paymentId, 'captured')).toBe('mark-paid');
  return placed;
}

const copiesAtOnce = 1_000;

/** Adds copies of an order and of its payment and refund. They belong to other buyers, and no job has to do anything with them yet. */
async function copy({ rid }: Placed, mark: string, copies: number): Promise<void> {
  const later = `'next_attempt_at', now() + interval '1 day', 'next_ask_at', now() + interval '1 day'`;
  const keys = `'rid', '${mark}.' || n, 'payment_id', '${mark}-' || n, 'account_id', '${mark}-' || n, 'number', n`;
  // A statement has a time limit, which all copies at once exceed on a busy machine.
  for (const table of ['orders', 'payment', 'refund'])
    for (let from = 1; from <= copies; from += copiesAtOnce)
      await at.database.query(
        `INSERT INTO ${table} SELECT (jsonb_populate_record(t, jsonb_build_object(${keys}, ${later}))).*
         FROM ${table} t, generate_series(${from}, ${Math.min(copies, from + copiesAtOnce - 1)}) AS n WHERE rid = $1`,
        [rid],
      );
}

type Step = [name: string, run: () => Promise<unknown>];

const runs = (job: string): Step => [`job ${job}`, () => at.service.get(Jobs).run(job)];

/** Compares a day's payments with the provider's records. It reads the orders of every sale that was not yet archived. */
const dailyComparison: Step = [
  'the daily comparison',
  async () => {
    const id = await at.service.get(SettlementService).request(at.provider, yesterday, 60_000);
    expect(await at.service.get(SettlementStore).find(at.provider.name, id)).toMatchObject({ state: 'equal' });
  },
];

/** Everything that happens to the orders of a sale. */
function stepsOf(sale: SaleDocument): Step[] {
  const { client } = at.service;
  let [paid, open]: Placed[] = [];
  return [
    ['a payment', async () => (paid = await paidOrder(sale))],
    ['an open payment', async () => (open = await unpaidOrder(sale))],
    ['a cancellation', () => at.cancel(open!)],
    [
      'a declined payment',
      async () => {
        const declined = await at.order(sale);
        await webhook(declined, (await at.payment(declined)).paymentId, 'declined');
      },
    ],
    ['a look at the reservation', () => client.request('get-reservation', paid!)],
    ['a look at the order', () => client.request('get-order', paid!)],
    [
      'the list of orders',
      () => client.request('list-orders', { accountId: paid!.accountId, limit: 10, cursor: null }),
    ],
    [
      'a refund',
      () => at.database.transaction((tx) => at.orders.startRefunding(tx, sale.saleId, [paid!.rid], 'sale-withdrawn')),
    ],
  ];
}

/** The steps that read too many rows. They run often enough for Postgres to keep the plans of prepared statements. */
async function expensive(steps: readonly Step[], max: number): Promise<string[]> {
  const found = new Set<string>();
  for (let turn = 0; turn < 7; turn++)
    for (const [name, step] of steps) {
      // The relay runs in the background. If the broker is slow, it would read the messages of earlier steps during this one.
      await eventually(async () => expect(await at.database.query('SELECT id FROM outbox LIMIT 1')).toEqual([]));
      for (const [table, rows] of await rowsRead(at.database, step))
        if (rows > max) found.add(`${name} reads ${table}`);
    }
  return [...found];
}

/** The same for a sale with many open orders, and for the jobs. */
async function expensiveInRush(sale: SaleDocument): Promise<string[]> {
  await copy(await paidOrder(sale), 'paid', openOrders);
  // Paid orders stay for years, so no frequent job may read them all.
  const withPaid = await expensive(jobs.map(runs), rowsMax);
  await copy(await unpaidOrder(sale), 'open', openOrders);
  return [
    ...withPaid,
    ...(await expensive(stepsOf(sale), rowsMax)),
    ...(await expensive([...jobs.map(runs), dailyComparison], jobRowsMax)),
  ];
}

describe('in a rush, Postgres reads few rows for each buyer', () => {
  it('after quiet days, in which it has learned that there are no open orders', async () => {
    const old = await at.sale({}, 10);
    await copy(await paidOrder(old), 'old', 10 * openOrders);
    await at.database.query(`UPDATE sale SET archived_at = now() - interval '9 days' WHERE sale_id = $1`, [old.saleId]);
    await at.database.query('ANALYZE');
    expect(await expensive([dailyComparison], rowsMax)).toEqual([]);
    expect(await expensiveInRush(await at.sale({}, 1_000))).toEqual([]);
  });

  it('in a new database, whose tables were empty when it planned its statements', async () => {
    // All connections keep the first plan of each statement.
    await Promise.all(Array.from({ length: 10 }, () => at.database.query('SET plan_cache_mode = force_generic_plan')));
    const sale = await at.sale({}, 1_000);
    await expensive([...jobs.map(runs), dailyComparison, ...stepsOf(sale)], rowsMax);
    expect(await expensiveInRush(sale)).toEqual([]);
  });
});
