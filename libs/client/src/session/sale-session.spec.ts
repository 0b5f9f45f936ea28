import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { wakeCallbacks } from '../browser/wake.js';
import { connectedTabs } from '../testing/connected-tabs.js';
import { fakePage, removeFakePage } from '../testing/fake-page.js';
import { problem, scriptedClient, tokenOf, type Sent } from '../testing/scripted-client.js';
import { saleText } from '../texts/sale-text.js';
import type { Reservation } from '../types.js';
import { openSale, type SaleSession } from './sale-session.js';

const minute = 60_000;

describe("a sale's session", () => {
  let opensAtMs: number;
  let account: string | null;
  let remaining: number;
  /** The buyers' reservations, by account. */
  let reservations: Record<string, Partial<Reservation>[]>;
  let offline: boolean;
  /** How far the payment of each order is at the provider. */
  let payment: string;
  /** The sale refuses accounts that have not entered the code. */
  let isPrivate: boolean;
  let mode: 'race' | 'lottery';
  /** By how much the device's clock is ahead of the platform's. */
  let aheadMs: number;
  /** The title and the price of the sale, as the merchant has set them, and the response that a cache keeps. */
  let description: { title: string; revision?: string };
  let cached: { title: string; revision?: string } | null;
  /** Replaces the first response for the path with this end. */
  let once: { end: string; answer: (usual: any) => unknown } | null;
  const tabs = connectedTabs();

  beforeEach(() => {
    jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
    opensAtMs = Date.now() - minute;
    account = 'ann';
    remaining = 5;
    reservations = {};
    offline = false;
    payment = 'none';
    isPrivate = false;
    mode = 'race';
    aheadMs = 0;
    description = { title: 'Lamps' };
    cached = null;
    once = null;
  });
  afterEach(() => {
    jest.useRealTimers();
    removeFakePage();
  });

  const queued = (id: string) => ({
    id,
    saleId: 'S1',
    items: [{ itemId: 'I1', quantity: 1 }],
    state: 'QUEUED' as const,
    number: 1,
    version: 0,
    terminal: false,
  });
  /** Answers like the gateway, for sale S1. */
  function gateway(sent: Sent): unknown {
    if (!once || !sent.path.endsWith(once.end)) return usualResponse(sent);
    const { answer } = once;
    once = null;
    return answer(usualResponse(sent));
  }
  function usualResponse({ path, method, account: requester, body }: Sent): unknown {
    if (offline) throw new TypeError('fetch failed');
    const mine = (reservations[requester ?? ''] ??= []);
    if (path === '/v1/time') return { now: new Date(Date.now() - aheadMs).toISOString() };
    if (path.endsWith('/entry-token')) return { token: 't' };
    if (path.endsWith('/events')) return problem(503, 'OVERLOADED');
    if (path.endsWith('/payment')) return { state: payment };
    if (path.endsWith('/cancel')) return problem(409, 'INVALID_TRANSITION', { state: 'ORDERED' });
    if (path.endsWith('/audience')) {
      isPrivate = body.code !== 'SPRING';
      return isPrivate ? problem(403, 'NOT_ELIGIBLE') : { saleId: 'S1' };
    }
    if (method === 'POST' && isPrivate) return problem(403, 'NOT_ELIGIBLE');
    if (method === 'POST') {
      const reservationId = `R${mine.length + 1}`;
      mine.push(queued(reservationId));
      return { reservationId, state: 'QUEUED', number: mine.length, judgedAt: '', pollAfterMs: 500 };
    }
    if (path.startsWith('/v1/reservations/'))
      return mine.find(({ id }) => path.endsWith(`/${id}`)) ?? problem(404, 'NOT_FOUND');
    if (path.includes('reservations')) return { items: mine, nextCursor: null };
    const times = {
      opensAt: new Date(opensAtMs).toISOString(),
      closesAt: new Date(opensAtMs + 10 * minute).toISOString(),
    };
    const items = [{ id: 'I1', price: { amount: 250, currency: 'GBP' }, remaining, soldOut: remaining === 0 }];
    const state = Date.now() - aheadMs < opensAtMs ? 'ARMED' : 'OPEN';
    const sale = { id: 'S1', state, mode, challenge: 'none', items, ...times };
    if (path.endsWith('/description')) return { ...sale, ...(cached ??= description) };
    return { ...sale, ...description, ...(description.revision === undefined ? {} : { lookAgainMs: 1_200 }) };
  }
  function open(): SaleSession {
    const { client } = scriptedClient(gateway, { token: () => account && tokenOf(account), tabs: tabs() });
    const session = openSale(client, 'S1');
    session.subscribe(() => {});
    return session;
  }
  const after = (ms: number): Promise<void> => jest.advanceTimersByTimeAsync(ms).then(() => undefined);
  /** Lets time pass until the check succeeds, because messages between tabs also need real time. */
  async function eventually(check: () => void): Promise<void> {
    for (let left = 40; left > 0; left--) {
      try {
        return check();
      } catch {
        await after(250);
      }
    }
    check();
  }

  it('in a raffle, it asks about once a minute, joins no line, and offers nothing to reserve', async () => {
    mode = 'lottery';
    opensAtMs = Date.now() + minute;
    const { client, sent } = scriptedClient(gateway, { tabs: tabs() });
    const session = openSale(client, 'S1');
    session.subscribe(() => {});
    await after(2 * minute);
    expect(session.view).toMatchObject({ phase: 'open', canReserve: null });
    remaining = 0;
    await after(3 * minute);
    expect(session.view).toMatchObject({ phase: 'open', sale: { items: [{ remaining: 0 }] } });
    expect(sent.filter(({ path }) => /entry-token|line/.test(path))).toEqual([]);
    expect(sent.filter(({ path }) => path.endsWith('/stock')).length).toBeLessThanOrEqual(6);
    session.close();
  });
  const states = ({ view }: SaleSession): (string | undefined)[] => view.reservations.map(({ state }) => state);

  it('opens and ends on time, and shows in between that the sale is sold out', async () => {
    opensAtMs = Date.now() + 5_000;
    const session = open();
    const phases = [session.view.phase];
    session.subscribe(() => phases.at(-1) === session.view.phase || phases.push(session.view.phase));
    await after(4_900);
    expect(session.view.phase).toBe('upcoming');
    await after(200);
    expect(session.view.phase).toBe('open');
    remaining = 0;
    await after(10 * minute);
    expect(phases).toEqual(['loading', 'upcoming', 'open', 'sold-out', 'ended']);
    session.close();
  });

  it('is open at once on a phone that has slept through the opening, before its network is back', async () => {
    opensAtMs = Date.now() + 30_000;
    const session = open();
    await after(1_000);
    offline = true;
    jest.setSystemTime(opensAtMs + 1_000);
    for (const wake of wakeCallbacks) void wake();
    expect([session.view.phase, session.view.canReserve]).toEqual(['open', 'now']);
    session.close();
  });

  it("is not misled for long by a device's clock that was set past the close", async () => {
    opensAtMs = Date.now() + 30_000;
    const session = open();
    await after(1_000);
    aheadMs = 60 * minute;
    jest.setSystemTime(Date.now() + aheadMs);
    for (const wake of wakeCallbacks) void wake();
    await after(100);
    expect(session.view.phase).toBe('upcoming');
    session.close();
  });

  it('shows within two seconds that the merchant has changed an open sale, also if a cache has the old description', async () => {
    description = { title: 'Lamps', revision: 'a' };
    const session = open();
    await after(10_000);
    opensAtMs += minute;
    description = { title: 'More lamps', revision: 'b' };
    await after(2_000);
    expect(session.view.sale).toMatchObject({ title: 'More lamps', opensAt: new Date(opensAtMs).toISOString() });
    session.close();
  });

  it("opens by the platform's clock, even while that is unknown and the device's clock is ten minutes ahead", async () => {
    aheadMs = 10 * minute;
    opensAtMs = Date.now() - aheadMs + 5_000;
    const session = open();
    const phases = [session.view.phase];
    session.subscribe(() => phases.at(-1) === session.view.phase || phases.push(session.view.phase));
    await after(4_900);
    expect(phases).toEqual(['loading', 'upcoming']);
    await after(200);
    expect(session.view.phase).toBe('open');
    session.close();
  });

  it('shows a new reservation and each of its changes in all tabs', async () => {
    const first = open();
    const second = open();
    await after(100);
    const pressed = first.reserve([{ itemId: 'I1', quantity: 1 }]);
    expect(first.view.busy).toBe('reserving');
    await after(100);
    expect(await pressed).toMatchObject({ ok: true });
    expect([first.view.busy, states(first)]).toEqual([null, ['QUEUED']]);
    Object.assign(reservations['ann']![0]!, {
      state: 'RELEASED',
      version: 2,
      terminal: true,
      reason: 'payment-timeout',
    });
    await eventually(() => expect([states(first), states(second)]).toEqual([['RELEASED'], ['RELEASED']]));
    first.close();
    second.close();
  });

  it('shows the reservations of the account that is logged in', async () => {
    reservations = { ann: [queued('R1')], bob: [queued('R2'), { ...queued('R3'), number: 2 }] };
    const session = open();
    await after(100);
    const ids = (): string[] => session.view.reservations.map(({ id }) => id);
    const seen = [ids()];
    for (const next of ['bob', null]) {
      account = next;
      const refreshed = session.refresh();
      await after(100);
      await refreshed;
      seen.push(ids());
    }
    expect(seen).toEqual([['R1'], ['R3', 'R2'], []]);
    session.close();
  });

  it.each(['upcoming', 'open'])(
    'shows numbers that are at most two seconds old while the sale sells, on a page that was opened while it was %s',
    async (before) => {
      if (before === 'upcoming') opensAtMs = Date.now() + 5_000;
      const session = open();
      await after(5_100);
      for (remaining = 4; remaining > 0; remaining--) {
        await after(1_600);
        expect([session.view.phase, session.view.sale?.items[0]?.remaining]).toEqual(['open', remaining]);
      }
      session.close();
    },
  );

  it.each([
    ['the first request for the sale fails', '/stock', () => problem(503, 'OVERLOADED')],
    ['the first request for them fails', '/reservations', () => problem(503, 'OVERLOADED')],
    ['a cache says that the sale has not opened', '/stock', (usual: object) => ({ ...usual, state: 'ARMED' })],
  ])('shows the reservations after a page load if %s', async (_, end, response) => {
    reservations['ann'] = [{ ...queued('R1'), state: 'PAID', terminal: true }];
    once = { end, answer: response };
    const session = open();
    await after(7_000);
    expect([once, states(session), session.view.outdated]).toEqual([null, ['PAID'], null]);
    session.close();
  });

  it('knows that the buyer has paid before the provider has confirmed it, and asks until that has changed', async () => {
    reservations = { ann: [{ ...queued('R1'), state: 'ORDERED', payBy: new Date(Date.now() + minute).toISOString() }] };
    payment = 'confirming';
    const session = open();
    const shown = () => [session.view.reservations[0]?.payment, session.view.toPay?.id, saleText(session.view, 'en')];
    const seen = [shown()];
    session.subscribe(() => seen.push(shown()));
    await after(2_000);
    expect(seen.map(([, toPay]) => toPay)).toEqual(seen.map(() => undefined)); // The page never asks for the money again.
    expect(shown()).toEqual(['confirming', undefined, expect.stringContaining('being confirmed')]);
    payment = 'declined';
    await after(5_000);
    expect(shown()).toEqual(['declined', 'R1', expect.stringContaining('Try again')]);
    payment = 'confirming';
    const cancelled = session.cancel('R1');
    await after(1_000);
    expect([(await cancelled).ok, session.view.toPay]).toEqual([false, null]);
    session.close();
  });

  it('shows a refund of a part of the money while the page stays open, although the order is complete', async () => {
    const paid = { ...queued('R1'), state: 'PAID' as const, terminal: true, version: 3 };
    reservations = { ann: [paid] };
    const session = open();
    await eventually(() => expect(states(session)).toEqual(['PAID']));
    const refund = { amount: { amount: 200, currency: 'GBP' }, madeAt: null, arrivesBy: null, isPart: true };
    reservations = { ann: [{ ...paid, refund }] };
    await after(2 * minute);
    expect(saleText(session.view, 'en')).toContain('£2.00');
    session.close();
  });

  it('says that the buyer has this already, and reserves more if the buyer wants another quantity', async () => {
    const session = open();
    await after(100);
    const press = async (quantity: number): Promise<string | null> => {
      const pressed = session.reserve([{ itemId: 'I1', quantity }]);
      await after(100);
      await pressed;
      return session.view.repeated;
    };
    expect([await press(1), await press(1), session.view.reservations.length]).toEqual([null, 'R1', 1]);
    expect(saleText(session.view, 'en')).toContain('already reserved');
    expect([await press(2), session.view.reservations.length]).toEqual([null, 2]);
    session.close();
  });

  it('asks for an invitation code if the sale refuses the account, and lets the buyer in with it', async () => {
    isPrivate = true;
    const session = open();
    await after(100);
    const press = async (): Promise<boolean> => {
      const pressed = session.reserve([{ itemId: 'I1', quantity: 1 }]);
      await after(100);
      return (await pressed).ok;
    };
    expect([await press(), session.view.needsCode]).toEqual([false, true]);
    for (const [code, isRight] of [
      ['WINTER', false],
      ['SPRING', true],
    ] as const) {
      const entered = session.enterCode(code);
      await after(100);
      expect([(await entered).ok, session.view.needsCode]).toEqual([isRight, !isRight]);
    }
    expect(await press()).toBe(true);
    session.close();
  });

  it('says that it is out of date while there is no network, and continues when the network is back', async () => {
    const session = open();
    await after(100);
    offline = true;
    await after(10_000);
    expect([session.view.outdated?.code, session.view.phase]).toEqual(['NO_ANSWER', 'open']);
    offline = false;
    await after(10_000);
    expect(session.view.outdated).toBeNull();
    session.close();
  });

  it.each([
    ['the sale', '/stock', false],
    ['the reservations', '/reservations', true],
  ])('asks again soon if the first request for %s after a time without network fails', async (_, end, hasSale) => {
    const page = fakePage();
    reservations['ann'] = [{ ...queued('R1'), state: 'ORDERED' }];
    offline = !hasSale;
    const session = open();
    const stopCutting = session.subscribe(() => void (offline = true));
    await after(minute);
    expect([session.view.sale !== null, states(session)]).toEqual([hasSale, []]);
    stopCutting();
    offline = false;
    once = { end, answer: () => problem(503, 'OVERLOADED') };
    page.dispatchEvent(new Event('online'));
    await after(hasSale ? 1_000 : 3_000);
    expect([once, states(session), session.view.outdated]).toEqual([null, ['ORDERED'], null]);
    session.close();
  });

  it('shows a reservation that the platform has lost as ended, and its order if that comes after all', async () => {
    const session = open();
    await after(100);
    void session.reserve([{ itemId: 'I1', quantity: 1 }]);
    await eventually(() => expect(states(session)).toEqual(['QUEUED']));
    reservations['ann'] = [];
    await eventually(() => expect(session.view.reservations).toMatchObject([{ state: 'RELEASED', terminal: true }]));
    expect(session.view.outdated).toBeNull();
    reservations['ann'] = [{ ...queued('R1'), state: 'ORDERED', version: 1 }];
    void session.refresh();
    await eventually(() => expect(states(session)).toEqual(['ORDERED']));
    session.close();
  });

  it('sends nothing after its last subscriber has left', async () => {
    const { client, sent } = scriptedClient(gateway, { tabs: tabs() });
    const session = openSale(client, 'S1');
    const leave = session.subscribe(() => {});
    await after(100);
    leave();
    const count = sent.length;
    await after(minute);
    expect(sent).toHaveLength(count);
  });
});
