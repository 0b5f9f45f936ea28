import { FakeProvider } from '@floodgate/payment-providers/testing';
import { Jobs } from '@floodgate/platform';
import { eventually, rowsRead } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import { StuckSagaStore } from '../../parked/stuck-saga/stuck-saga.store.js';
import { OrderHarness } from '../../support/order-harness.js';
import { paidOrders } from '../../support/paid-orders.js';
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
async function cancelledSale(count: number, provider = at.provider) {
  const sale = await at.sale({}, count);
  const rids = await paidOrders(at, sale, count, provider);
  await at.database.transaction((tx) => at.purchaseService.ending.begin(tx, sale.saleId, rids, 'sale-withdrawn'));
  return { saleId: sale.saleId, rids };
}

it('refunds a whole sale in one run, and reads a constant number of rows per refund', async () => {
  const count = 400;
  const sale = await cancelledSale(count);
  const read = await rowsRead(at.database, work);
  expect(await at.units(sale)).toEqual({ held: 0, sold: 0, free: count });
  // Reading the whole sale for each batch would add hundreds.
  for (const table of ['orders', 'payment', 'refund']) expect(read.get(table)! / count).toBeLessThan(100);
});

it('does not read the orders again while their refunds wait, and counts them without comparing each with every refund', async () => {
  const count = 400;
  await cancelledSale(count);
  await review();
  expect(await at.service.get(RefundingOrderStore).due(count)).toEqual([]);
  const gauge = await rowsRead(at.database, async () => {
    expect(await at.service.get(StuckSagaStore).tally()).toMatchObject([{ kind: 'refunding', count }]);
  });
  await work();
  expect(gauge.get('orders')! + gauge.get('refund')!).toBeLessThan((count * count) / 10);
});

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
