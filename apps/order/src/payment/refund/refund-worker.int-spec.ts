import { FakeProvider } from '@floodgate/payment-providers/testing';
import { Jobs } from '@floodgate/platform';
import { eventually, rowsRead } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import { groupWaitingRefunds, indexRefundingOrders } from '../../migrations/index-refund-work.migration.js';
import { StuckSagaStore } from '../../parked/stuck-saga/stuck-saga.store.js';
import { OrderHarness } from '../../support/order-harness.js';
import { paidOrders } from '../../support/paid-orders.js';
import { RefundStore } from '../money-records/refund.store.js';
import { reviewAgain } from '../money-records/review-again.js';
import { RefundWorker } from './refund-worker.js';
import { RefundingOrderStore } from './refunding-order.store.js';
import { RefundingOrders } from './refunding-orders.js';

const other = new FakeProvider('other');
let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start(undefined, undefined, () => [other]);
  await at.service.get(Jobs).stop('refund', 'stuck-saga-gauge');
}, 30_000);
afterEach(() => void jest.restoreAllMocks());
afterAll(() => at.stop());

const work = (stopping?: AbortSignal) => at.service.get(RefundWorker).run(stopping);
const review = () => at.service.get(RefundingOrders).review();

/** A new sale whose orders are all in REFUNDING. */
async function cancelledSale(count: number, provider = at.provider, on = at) {
  const sale = await on.sale({}, count);
  const rids = await paidOrders(on, sale, count, provider);
  await on.database.transaction((tx) => on.purchaseService.ending.begin(tx, sale.saleId, rids, 'sale-withdrawn'));
  return { saleId: sale.saleId, rids };
}

/** The rows that the gauge and the worker read for each order of a cancelled sale, in a database that nothing else reads. */
async function rowsPerOrder(count: number): Promise<{ gauge: number; worker: number }> {
  const own = await OrderHarness.start();
  const measure = async (step: () => Promise<unknown>): Promise<number> => {
    const read = await rowsRead(own.database, step);
    return (read.get('orders')! + read.get('payment')! + read.get('refund')!) / count;
  };
  try {
    await own.service.get(Jobs).stop('refund');
    const sale = await cancelledSale(count, own.provider, own);
    await own.service.get(Jobs).stop();
    const reviews = await measure(async () => {
      while (await own.service.get(RefundingOrders).review());
    });
    expect(await own.service.get(RefundingOrderStore).due(count)).toEqual([]);
    const gauge = await measure(async () => {
      expect(await own.service.get(StuckSagaStore).tally()).toMatchObject([{ kind: 'refunding', count }]);
    });
    const refunds = await measure(() => own.service.get(RefundWorker).run());
    expect(await own.units(sale)).toEqual({ held: 0, sold: 0, free: count });
    return { gauge, worker: reviews + refunds };
  } finally {
    await own.stop();
  }
}

it('refunds a whole sale in one run, and reads no more rows per order if the sale is eight times as large', async () => {
  const small = await rowsPerOrder(200);
  const large = await rowsPerOrder(1_600);
  expect(large.worker).toBeLessThan(1.5 * small.worker);
  expect(large.gauge).toBeLessThan(1.5 * small.gauge);
}, 180_000);

it("a refund of another sale doesn't wait for those of a cancelled sale", async () => {
  const before = at.provider.refunds.length;
  await cancelledSale(200);
  await review();
  const [rid] = (await cancelledSale(1)).rids;
  await work();
  const made = at.provider.refunds.slice(before);
  expect(made).toHaveLength(201);
  expect(made.slice(0, 64)).toContainEqual(expect.stringContaining(rid!));
});

it('keeps to what the provider allows, and takes no more refunds once the service stops', async () => {
  const sale = await cancelledSale(20);
  const stop = new AbortController();
  const refund = at.provider.refund.bind(at.provider);
  jest.spyOn(at.provider, 'callsPerSecond', 'get').mockReturnValue(4);
  jest.spyOn(at.provider, 'refund').mockImplementation((...args) => {
    stop.abort();
    return refund(...args);
  });
  await work(stop.signal);
  expect(await at.units(sale)).toMatchObject({ free: 6 });
  await work();
  expect(await at.units(sale)).toMatchObject({ free: 20 });
});

it('an order whose money changes during its review is reviewed again', async () => {
  const [rid] = (await cancelledSale(1)).rids;
  const orders = at.service.get(RefundingOrderStore);
  const due = await orders.due(10);
  await at.database.transaction((tx) => reviewAgain(tx, `pay-${rid}`));
  await orders.putOff(due, 600);
  expect(await orders.due(10)).toMatchObject([{ rid }]);
  await work();
});

it('an order cannot begin to end while staff settle one of its refunds', async () => {
  const [rid] = await paidOrders(at, await at.sale(), 1);
  const refunds = at.service.get(RefundStore);
  const part = { amount: 1, items: null, isLast: false };
  const key = await at.database.transaction((tx) => refunds.requestPart(tx, `pay-${rid}`, part, 'goodwill'));
  await at.database.transaction(async (tx) => {
    await refunds.noteMadeByStaff(tx, key, 'staff-1');
    expect(await at.database.query('SELECT FROM orders WHERE rid = $1 FOR UPDATE SKIP LOCKED', [rid])).toEqual([]);
  });
});

it("two instances request each refund once, and a provider that hangs doesn't delay another", async () => {
  const { promise: answered, resolve: answer } = Promise.withResolvers<void>();
  const refund = other.refund.bind(other);
  jest.spyOn(other, 'refund').mockImplementation((...args) => answered.then(() => refund(...args)));
  const calls = jest.spyOn(at.provider, 'refund');
  await cancelledSale(100, other);
  const sale = await cancelledSale(300);
  const second = await OrderHarness.start(undefined, at, () => [other]);
  const first = work();
  try {
    await eventually(async () => expect(await at.units(sale)).toMatchObject({ free: 300 }));
  } finally {
    answer();
    await Promise.all([first, second.stop()]);
  }
  expect(calls).toHaveBeenCalledTimes(300);
}, 60_000);

it('finishes the refunds that were under way before the migrations', async () => {
  await at.service.get(Jobs).stop();
  const requested = await cancelledSale(2);
  await review();
  const unrequested = await cancelledSale(2);
  await at.database.query(`
    DROP FUNCTION copy_refund_provider CASCADE;
    ALTER TABLE refund DROP COLUMN provider;
    DROP INDEX orders_refunding, refund_failed;
    CREATE INDEX refund_waiting ON refund (next_attempt_at) WHERE state = 'WAITING';
    UPDATE orders SET next_attempt_at = NULL WHERE state = 'REFUNDING'`);
  for (const { sql } of [indexRefundingOrders, groupWaitingRefunds])
    for (const statement of [sql].flat() as string[]) await at.database.query(statement);
  await work();
  for (const sale of [requested, unrequested]) expect(await at.units(sale)).toEqual({ held: 0, sold: 0, free: 2 });
});
