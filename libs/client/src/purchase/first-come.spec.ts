import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { browserTabs } from '../browser/tabs.js';
import { describePurchase, offerFor, openPurchase, prepareEntry, safeStore, type PurchaseSession } from '../index.js';
import { FakeDrop } from '../testing/fake-drop.js';
import { seconds } from '../testing/purchase-scene.js';
import { problem, scriptedClient, tokenOf, type Sent } from '../testing/scripted-client.js';

describe('a first-come sale', () => {
  let drop: FakeDrop;
  let purchase: PurchaseSession;
  let account: string | null;
  /** Every request but reads. */
  let writes: (Sent & { name: string; atMs: number })[];
  /** Replaces the gateway's answer to the requests with this name. */
  let answers: Record<string, () => unknown>;
  const names = (): string[] => writes.map(({ name }) => name);
  const overloaded = (): Response => problem(503, 'OVERLOADED', { retryAfterMs: 1_000 });

  beforeEach(() => {
    jest.useFakeTimers();
    drop = new FakeDrop();
    drop.sale.firstCome = true;
    [account, writes, answers] = ['Ann', [], {}];
  });
  afterEach(() => {
    purchase.close();
    jest.useRealTimers();
    jest.restoreAllMocks();
    Reflect.deleteProperty(globalThis, 'document');
  });

  async function open(): Promise<void> {
    const answer = (sent: Sent): unknown => {
      if (sent.method === 'GET') return drop.answer(sent);
      const name = sent.path.split('/').at(-1)!;
      writes.push({ ...sent, name, atMs: Date.now() });
      return answers[name]?.() ?? drop.answer(sent);
    };
    const { client } = scriptedClient(answer, {
      token: () => account && tokenOf(account),
      tabs: { ...browserTabs(), connected: false },
      storage: safeStore(),
      solve: async () => 'solution',
    });
    purchase = openPurchase(client, 'S1', { onLogin: () => {} });
    purchase.subscribe(() => {});
    purchase.choose('42');
    await seconds(1);
  }
  const tap = (forSeconds = 3): Promise<unknown> => Promise.all([purchase.act(), seconds(forSeconds)]);

  it.each([0, 1, 600])('offers nothing until it opens, and a tap %i s later is a single POST', async (delay) => {
    drop.sale.challenge = 'proof-of-work';
    drop.postpone(10);
    await open();
    await seconds(470);
    expect([purchase.state.name, purchase.state.action, writes]).toEqual(['upcoming', null, []]);
    expect(offerFor(purchase.view, purchase.view.sale!.items)).toBe('closed');
    await seconds(129 + delay);
    writes = [];
    const acting = purchase.act();
    await seconds(0);
    expect(names()).toEqual(['reservations']);
    await Promise.all([acting, seconds(3)]);
    expect(purchase.state.name).toBe('to-pay');
  });

  it.each([
    [0, 100],
    [0.999, 60],
  ])('renews the token at a random pace: %f gives %i s', async (random, period) => {
    jest.spyOn(Math, 'random').mockReturnValue(random);
    await open();
    await seconds(250);
    expect(writes[1]!.name).toBe('entry-token');
    expect(Math.abs((writes[2]!.atMs - writes[1]!.atMs) / 1_000 - period)).toBeLessThanOrEqual(1);
  });

  it('prepareEntry keeps a token for a page without a purchase session', async () => {
    account = null;
    await open();
    const { client, sent } = scriptedClient((one) => drop.answer(one));
    const stop = prepareEntry(client, drop.sale);
    await seconds(115);
    stop();
    await seconds(300);
    expect(sent.filter(({ path }) => path.endsWith('/entry-token'))).toHaveLength(2);
  });

  it('uses the old token while its renewal hangs', async () => {
    await open();
    answers['entry-token'] = () => new Promise(() => {});
    await seconds(101);
    expect(names()).toContain('entry-token');
    await tap();
    expect(purchase.state.name).toBe('to-pay');
  });

  it('renews no token in a hidden page, and catches up when it is shown', async () => {
    await open();
    const page = { visibilityState: 'hidden', addEventListener: () => {} };
    Object.assign(globalThis, { document: page });
    writes = [];
    await seconds(300);
    expect(writes).toEqual([]);
    page.visibilityState = 'visible';
    await seconds(1);
    Reflect.deleteProperty(globalThis, 'document');
    expect(names()).toEqual(['entry-token']);
  });

  it('renews no token once nothing can return', async () => {
    await open();
    for (const item of drop.stock.items) item.remaining = 0;
    writes = [];
    await seconds(300);
    expect([purchase.state.name, purchase.state.action, writes]).toEqual(['lost', null, []]);
  });

  it('says that it is retrying under overload, with the same key and without joining a queue', async () => {
    await open();
    answers['reservations'] = overloaded;
    writes = [];
    const acting = purchase.act();
    await seconds(2);
    expect(describePurchase(purchase.state, 'en').details).toMatch(/Trying again/);
    answers = {};
    await Promise.all([acting, seconds(6)]);
    expect(purchase.state).toMatchObject({ name: 'to-pay', isRetrying: false });
    expect([...new Set(writes.map(({ name, key }) => `${name} ${key}`))]).toEqual([`reservations ${writes[0]!.key}`]);
  });

  it('leaves the next try to the buyer after a few seconds of overload', async () => {
    await open();
    answers['reservations'] = overloaded;
    void purchase.act();
    await seconds(12);
    expect(purchase.state).toMatchObject({ name: 'refused', action: 'retry', isBusy: false, isRetrying: false });
    expect(names()).not.toContain('queue-entry');
  });

  it('takes a SOLD_OUT answer over a cached stock, but offers a unit that later polls still show', async () => {
    await open();
    const offer = (): string => offerFor(purchase.view, purchase.state.chosen);
    answers['reservations'] = () => problem(409, 'SOLD_OUT', { itemId: '42', remaining: 0, mayReturn: true });
    await tap();
    expect([purchase.state.name, offer()]).toEqual(['refused', 'sold-out']);
    await seconds(6);
    expect([purchase.state.name, offer()]).toEqual(['open', 'reserve']);
  });

  it.each(['Ann', null])('has no waitlist for %s, but sells a unit that returns', async (buyer) => {
    account = buyer;
    for (const item of drop.stock.items) Object.assign(item, { remaining: 0, unpaid: 1 });
    await open();
    expect([purchase.state.name, purchase.state.action]).toEqual(['sold-out', null]);
    expect(offerFor(purchase.view, purchase.view.sale!.items)).toBe('sold-out');
    await Promise.all([purchase.buy(purchase.state.items), seconds(1)]);
    expect(purchase.state.request).toBeNull();
    expect(names()).not.toContain('queue-entry');
    purchase.dismissLogin();
    drop.stockOf('42').remaining = 1;
    await seconds(10);
    expect(purchase.state.action).toBe('reserve');
  });
});
