import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { describePurchase, type PurchaseDescription } from '../index.js';
import { PurchaseScene, seconds } from '../testing/purchase-scene.js';

let scene: PurchaseScene;
let extendedPayBy: string;
beforeEach(async () => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  scene = new PurchaseScene();
  scene.account = 'Ann';
  (await scene.open()).choose('42');
  await scene.act();
  await scene.refresh();
  scene.turnToPayAtMs = Date.now() + 90_000;
  extendedPayBy = new Date(Date.now() + 3_000_000).toISOString();
  Object.assign(scene.drop.orders[0]!, { payBy: extendedPayBy });
  void scene.purchase.act();
  await seconds(0.1);
});
afterEach(() => {
  scene.purchase.close();
  jest.useRealTimers();
});

const texts = (): PurchaseDescription => describePurchase(scene.purchase.state, 'en');
const requests = (): number => scene.sent.filter(({ path }) => path.endsWith('/payments')).length;

it("shows the new deadline, counts down without an error, and pays at the buyer's turn", async () => {
  expect(scene.purchase.view.toPay?.payBy).toBe(extendedPayBy);
  await seconds(50);
  expect(texts()).toMatchObject({
    button: 'Your turn in 0:40',
    details: expect.stringContaining('automatically'),
    error: null,
  });
  await seconds(41);
  expect([requests(), scene.redirects.length, scene.purchase.state.paymentWaitMs]).toEqual([2, 1, null]);
});

it('pays as soon as a phone that slept through its turn wakes up', async () => {
  jest.setSystemTime(Date.now() + 100_000);
  await seconds(1);
  expect(scene.redirects).toHaveLength(1);
});

it('waits again if the turn has moved', async () => {
  scene.turnToPayAtMs += 20_000;
  await seconds(100);
  expect(texts()).toMatchObject({ button: 'Your turn in 0:10', error: null });
});

it.each<[string, () => unknown]>([
  ['the buyer cancels', () => scene.purchase.cancelPurchase()],
  ['the order is paid on another device', () => scene.endOrders('PAID')],
])('stops waiting when %s', async (_name, happen) => {
  await Promise.all([happen(), seconds(30)]);
  expect(scene.purchase.state).toMatchObject({ isBusy: false, error: null, paymentWaitMs: null });
  await seconds(70);
  expect([requests(), scene.redirects]).toEqual([1, []]);
});
