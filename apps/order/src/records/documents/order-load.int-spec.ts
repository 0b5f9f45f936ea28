import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { OrderHarness } from '../../support/order-harness.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start();
}, 30_000);
afterAll(() => at.stop());

const load = async () =>
  (await at.service.client.request('describe-orders', { rids: ['none.1'], actor: null, isExport: true })).loadPerSecond;

it("an export is told of new orders and buyers' requests, but a quiet sale and its own requests are no load", async () => {
  await load();
  const sale = await at.sale();
  expect(await load()).toBe(0);
  const placed = await at.order(sale);
  expect(await load()).toBeGreaterThan(0);
  expect(await load()).toBe(0);
  await at.payment(placed);
  expect(await load()).toBeGreaterThan(0);
});
