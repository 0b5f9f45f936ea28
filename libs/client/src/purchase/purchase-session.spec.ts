import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { buyerState, describePurchase, openPurchase, openSale, type BuyerAction } from '../index.js';
import { addTexts, englishTexts } from '../lean.js';
import { FakeQueue } from '../test-kit/fake-queue.js';
import { PurchaseScene, seconds } from '../testing/purchase-scene.js';

const pair = [{ itemId: '42', quantity: 1 }];
let scene: PurchaseScene;
beforeEach(() => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  jest.spyOn(Math, 'random').mockReturnValue(0.5);
  scene = new PurchaseScene();
});
afterEach(() => {
  scene.purchase?.close();
  jest.useRealTimers().restoreAllMocks();
});

const shown = () => `${scene.purchase.state.name}/${scene.purchase.state.action}`;
const texts = () => describePurchase(scene.purchase.state, 'en');
const ordered = () => scene.drop.orders.map(({ items }) => items);
async function buyAs(account: string | null): Promise<void> {
  scene.account = account;
  (await scene.open()).choose('42');
  await scene.act();
}

describe('a click before the login', () => {
  it.each([
    ['continues after a redirect to the login', 1, [pair]],
    ['is forgotten after 15 minutes', 16, []],
  ])('%s', async (_, minutes, orders) => {
    await buyAs(null);
    expect([shown(), scene.logins]).toEqual(['login-needed/log-in', 1]);
    jest.setSystemTime(Date.now() + minutes * 60_000);
    scene.account = 'Ann';
    await scene.open();
    expect(ordered()).toEqual(orders);
  });

  it('orders nothing at a price that has risen since', async () => {
    await buyAs(null);
    scene.raisePrice();
    await scene.refresh();
    await scene.logIn();
    expect([texts().button, ordered()]).toEqual(['Continue at €11.00', []]);
    await scene.act();
    expect(ordered()).toEqual([pair]);
  });

  it('orders nothing once the login was dismissed', async () => {
    await buyAs(null);
    scene.purchase.dismissLogin();
    await scene.logIn();
    expect([shown(), ordered()]).toEqual(['open/reserve', []]);
  });

  it('with an expired token is not sent for the next account', async () => {
    scene.isTokenExpired = true;
    await buyAs('Ann');
    await scene.logIn('Bob');
    expect([scene.logins, ordered()]).toEqual([1, []]);
  });

  it('opens the login only once if the token keeps being refused', async () => {
    Object.assign(scene, { account: 'Ann', isTokenExpired: true });
    (await scene.open({ onLogin: async () => scene.logins++ })).choose('42');
    await scene.act();
    expect([shown(), scene.logins]).toEqual(['login-needed/log-in', 1]);
  });

  it('names the option that the page has left out', async () => {
    scene.purchase = openPurchase(scene.newClient(), 'S1');
    scene.purchase.subscribe(() => {});
    await seconds(1);
    await expect(scene.purchase.buy(pair)).rejects.toThrow('needs the option onLogin');
  });
});

it('turning down the price of a change keeps the original request, and cancelling again leaves the queue', async () => {
  const queue = (scene.drop.queue = new FakeQueue(3));
  await buyAs('Ann');
  scene.purchase.choose('47');
  scene.drop.sale.items[1]!.price = { amount: 2_000, currency: 'EUR' };
  await scene.act();
  expect(texts().cancelButton).toBe('No, thanks');
  await scene.purchase.cancelPurchase();
  expect([texts().cancelButton, queue.request?.items]).toEqual(['Leave the queue', pair]);
  await scene.purchase.cancelPurchase();
  expect(queue.request).toBeNull();
});

it('an address that cannot be saved does not hold up the payment, and is asked for afterwards', async () => {
  scene.drop.sale.recipient = 'address';
  scene.outage = 'recipient';
  await buyAs('Ann');
  expect(shown()).toBe('to-pay/enter-address');
  await scene.act();
  expect(shown()).toBe('to-pay/pay');
  scene.endOrders('PAID');
  await scene.refresh();
  expect(shown()).toBe('paid/enter-address');
});

it('an address that was put off is asked for again if the outage ends before the payment', async () => {
  scene.drop.sale.recipient = 'address';
  scene.outage = 'recipient';
  await buyAs('Ann');
  await scene.act();
  scene.outage = null;
  await scene.act();
  expect([shown(), texts().error]).toEqual([
    'to-pay/enter-address',
    'We need your shipping address before you can pay.',
  ]);
  await scene.act();
  await scene.act();
  expect(scene.redirects).toHaveLength(1);
});

describe('a sale whose shop takes the payment', () => {
  beforeEach(() => void (scene.drop.sale.payment = 'shop'));

  it("leads to the shop's checkout", async () => {
    scene.drop.sale.shop = { name: 'Lantern', checkoutUrl: 'https://lantern.example/{saleId}?order={orderId}' };
    await buyAs('Ann');
    expect(texts().button).toBe('Check out');
    await scene.act();
    expect(scene.redirects).toEqual([`https://lantern.example/S1?order=${scene.drop.orders[0]!.id}`]);
  });

  it('has no button without a checkout link, unless the page has its own checkout', async () => {
    await buyAs('Ann');
    expect(texts()).toMatchObject({ button: null, details: "You'll pay in the shop's own checkout." });
    const onCheckout = jest.fn();
    await scene.open({ onCheckout });
    await scene.act();
    expect(onCheckout).toHaveBeenCalledTimes(1);
  });
});

it("a page's own text table is not replaced by the built-in one", async () => {
  addTexts({ en: { ...englishTexts, refusals: { ...englishTexts.refusals, BUYER_BLOCKED: 'Call us.' } } });
  scene.refusal = 'BUYER_BLOCKED';
  await buyAs('Ann');
  expect(texts()).toMatchObject({ sentence: 'Call us.', button: null });
  addTexts({ en: englishTexts });
});

it('a page written for version 1.1 gets through the login and a new price with buyerState', async () => {
  // This stops compiling if `buyerState` gets an action that such a page does not know.
  const labels: Record<BuyerAction, string> = {
    reserve: 'Buy',
    request: 'Join',
    'log-in': 'Log in',
    'choose-another': 'Other',
    'accept-price': 'Accept',
    'join-waitlist': 'Wait',
    pay: 'Pay',
  };
  const sale = openSale(scene.newClient(), 'S1');
  const state = () => buyerState(sale.view, { nowMs: Date.now() });
  sale.subscribe(() => {});
  await seconds(1);
  await sale.reserve(pair);
  expect(labels[state().action!]).toBe('Log in');
  scene.account = 'Ann';
  await sale.refresh();
  expect(state().name).toBe('open');
  scene.raisePrice();
  await sale.reserve(pair);
  expect(state()).toMatchObject({ action: 'accept-price', change: { items: pair, total: { amount: 1_100 } } });
  sale.close();
});
