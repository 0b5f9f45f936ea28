import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import * as fc from 'fast-check';
import { describePurchase, type PurchaseAction, type PurchaseState } from '../index.js';
import { FakeQueue } from '../test-kit/fake-queue.js';
import { PurchaseScene, seconds } from '../testing/purchase-scene.js';

beforeEach(() => {
  jest.useFakeTimers({ now: Date.parse('2030-01-01'), doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  jest.spyOn(Math, 'random').mockReturnValue(0.5);
});
afterEach(() => void jest.useRealTimers().restoreAllMocks());

const euro = (amount: number) => ({ amount, currency: 'EUR' });
const setStock = ({ drop }: PurchaseScene, remaining: number[], unpaid = 0) =>
  drop.stock.items.forEach((item, at) => Object.assign(item, { remaining: remaining[at], unpaid }));
const setState = ({ drop: { stock } }: PurchaseScene, state: typeof stock.state) =>
  stock.state === 'OPEN' && (stock.state = state);

/** What can happen between two steps of the buyer. The page only learns of it with its next request. */
const events: Record<string, (scene: PurchaseScene) => unknown> = {
  step,
  click: (scene) => scene.act('WRONG'),
  chooseOther: ({ purchase }) => purchase.choose(purchase.state.items[0]?.itemId === '42' ? '47' : '42'),
  cancel: ({ purchase }) => Promise.all([purchase.cancelPurchase(), seconds(3)]),
  dismissLogin: ({ purchase }) => purchase.dismissLogin(),
  poll: (scene) => scene.refresh(),
  reload: (scene) => scene.open(),
  logOut: (scene) => (scene.account = null),
  expireToken: (scene) => (scene.isTokenExpired = true),
  toggleNetwork: (scene) => (scene.isOffline = !scene.isOffline),
  paymentOutage: (scene) => (scene.outage = 'payments'),
  addressOutage: (scene) => (scene.outage = 'recipient'),
  raisePrice: (scene) => scene.raisePrice(),
  sellOutSize: (scene) => setStock(scene, [0, 5]),
  sellOutForNow: (scene) => setStock(scene, [0, 0], 1),
  sellOut: (scene) => setStock(scene, [0, 0]),
  pause: (scene) => setState(scene, 'PAUSED'),
  end: (scene) => setState(scene, 'ENDED'),
  withdraw: (scene) => setState(scene, 'WITHDRAWN'),
  block: (scene) => (scene.refusal = 'BUYER_BLOCKED'),
  requireCode: (scene) => (scene.refusal = 'NOT_ELIGIBLE'),
  expireOrder: (scene) => scene.endOrders('RELEASED', { reason: 'payment-timeout' }),
  rejectTotal: (scene) =>
    scene.endOrders('RELEASED', {
      reason: 'order-rejected',
      priceChanged: { total: euro(1_100), maxTotal: euro(900) },
    }),
};

/** Clicks the button, and does whatever the session then asks of the page. */
async function step(scene: PurchaseScene): Promise<void> {
  const { purchase, logins, drop } = scene;
  const { action } = purchase.state;
  await scene.act();
  if (scene.logins > logins) await scene.logIn();
  if (scene.redirects.pop()) scene.endOrders('PAID');
  if (action?.startsWith('choose')) purchase.choose(drop.stock.items.find(({ remaining }) => remaining)?.id ?? '42');
}

/** Whether the gateway's data bears out the reason with which the purchase has ended. */
function isOver({ drop, refusal, recipients }: PurchaseScene, state: PurchaseState): boolean {
  if (state.name === 'paid' || state.name === 'to-collect')
    return !drop.sale.recipient || recipients.has(state.reservation.id);
  if (state.name === 'refused') return state.refusal.code === 'BUYER_BLOCKED' && refusal !== null;
  return state.name === drop.stock.state.toLowerCase() && (state.name === 'ended' || state.name === 'withdrawn');
}

/** Lets happen what a buyer in the queue is waiting for. */
function serveQueue(scene: PurchaseScene): void {
  const { sale, stock, queue } = scene.drop;
  sale.opensAt = new Date(Date.now() - 1_000).toISOString();
  stock.state = stock.state === 'WITHDRAWN' || stock.state === 'ENDED' ? 'ENDED' : 'OPEN';
  Object.assign(queue!, { rank: 1, ahead: 0 });
  setStock(scene, [5, 5]);
}

const anyShop = fc.record({
  start: fc.constantFrom('open', 'open', 'upcoming', 'queue'),
  account: fc.constantFrom('Ann', null),
  recipient: fc.constantFrom('address', undefined),
  payment: fc.constantFrom('online', 'online', 'online', 'at-pickup'),
});
const anyEvent = fc.oneof(fc.constantFrom('step', 'step', 'click'), fc.constantFrom(...Object.keys(events)));

it('the offered action leads from every reachable state to an order, or to a true reason why not', async () => {
  const reached = new Set<string | null>();
  const property = fc.property(anyShop, fc.array(anyEvent, { maxLength: 12, size: 'max' }), async (shop, history) => {
    const scene = new PurchaseScene();
    const { start, account, ...terms } = shop;
    Object.assign(scene.drop.sale, { ...terms, acceptsCodes: true });
    if (start === 'upcoming') scene.drop.postpone(30);
    if (start === 'queue') scene.drop.queue = new FakeQueue(3);
    scene.account = account;
    const look = (): PurchaseState => {
      const { state } = scene.purchase;
      const { sentence, details, button } = describePurchase(state, 'en');
      expect([sentence, details, button].join()).toMatch(/^(?!.*(?:undefined|NaN))\w/);
      reached.add(state.name).add(state.action);
      return state;
    };
    try {
      await scene.open();
      for (const name of history) {
        await events[name]!(scene);
        look();
      }
      [scene.isOffline, scene.outage] = [false, null];
      const trail: string[] = [];
      for (let state = look(); state.action || !isOver(scene, state); state = look()) {
        if (trail.push(`${state.name}/${state.action}`) > 14) throw new Error(`No progress: ${trail.join(' ')}`);
        if (state.action) await step(scene);
        else if (state.entry) serveQueue(scene);
        await (state.entry && !state.action ? scene.refresh() : seconds(7));
      }
    } finally {
      scene.purchase.close();
      jest.clearAllTimers();
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 300, plugins: [fc.unbiased()] });

  const actions: PurchaseAction[] = [
    'choose',
    'choose-another',
    'reserve',
    'request',
    'join-waitlist',
    'change-request',
    'log-in',
    'accept-price',
    'enter-code',
    'enter-address',
    'pay',
    'retry',
  ];
  const names: PurchaseState['name'][] = [
    'loading',
    'upcoming',
    'open',
    'paused',
    'sold-out',
    'lost',
    'ended',
    'withdrawn',
    'login-needed',
    'login-expired',
    'will-reserve',
    'size-gone',
    'price-changed',
    'refused',
    'to-pay',
    'to-collect',
    'paid',
    'released',
  ];
  expect([...actions, ...names].filter((one) => !reached.has(one))).toEqual([]);
}, 120_000);
