import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { drawnNumber } from '@floodgate/contracts';
import { reserve } from '../reserve/reserve.js';
import { openSale, type SaleSession } from '../session/sale-session.js';
import { connectedTabs } from '../testing/connected-tabs.js';
import { fakePage, removeFakePage } from '../testing/fake-page.js';
import { draw, key, lineAt } from '../testing/waiting-line-sample.js';
import { problem, scriptedClient, tokenOf, type Sent } from '../testing/scripted-client.js';
import { saleText } from '../index.js';
import type { SaleLine } from '../types.js';

const second = 1_000;
const minute = 60_000;
const price = { amount: 1_000, currency: 'EUR' };

describe('a buyer in the line', () => {
  let line: SaleLine;
  /** The account's number; the platform gives a new one to a buyer who missed the turn. */
  let number: number | null;
  let opensAtMs: number;
  let soldOut: boolean;
  let isFull: boolean;
  let fullMs: number;
  let newcomersWaitMs: number;
  /** Undefined: an older gateway, which names neither its pace nor its time. */
  let lookAgainMs: number | undefined;
  let sent: Sent[];
  let stored: Map<string, string>;
  const tabs = connectedTabs();
  const sessions: SaleSession[] = [];

  beforeEach(() => {
    jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
    opensAtMs = Date.now() - minute;
    stored = new Map();
    line = lineAt();
    number = 300;
    soldOut = false;
    isFull = false;
    fullMs = minute;
    newcomersWaitMs = 0;
    lookAgainMs = undefined;
  });
  afterEach(() => {
    sessions.splice(0).forEach((session) => session.close());
    jest.useRealTimers();
    removeFakePage();
  });

  function gateway({ path, method, body, account }: Sent): unknown {
    if (path === '/v1/time') return { now: new Date().toISOString() };
    if (path.endsWith('/line')) return { ...line, lookAgainMs };
    if (path.endsWith('/entry-token')) {
      if (isFull) return problem(503, 'OVERLOADED', { retryAfterMs: fullMs });
      if (number !== null && number < line.validFrom) number = line.last + 1;
      const place = body.join ? { number, pseudonym: `p ${account}`, drawAt: line.drawAt } : null;
      const now = lookAgainMs && new Date().toISOString();
      return { token: `t ${number}`, now, expiresAt: new Date(Date.now() + 60 * minute).toISOString(), line: place };
    }
    if (path.endsWith('/events')) return problem(503, 'OVERLOADED');
    if (path.startsWith('/v1/reservations/')) return problem(404, 'NOT_FOUND');
    if (method === 'POST') {
      const mine = Number(body.entryToken.slice(2));
      if (mine < line.validFrom) return problem(403, 'ENTRY_TOKEN_INVALID');
      if (soldOut && mine <= line.counter) return problem(409, 'SOLD_OUT', { mayReturn: true });
      if (mine > line.counter)
        return problem(429, 'RATE_LIMITED', {
          scope: 'sale',
          retryAfterMs: minute,
          counter: line.counter,
        });
      return { reservationId: 'R1', state: 'QUEUED', number: 1, judgedAt: '', pollAfterMs: 500 };
    }
    if (path.includes('reservations')) return { items: [], nextCursor: null };
    const times = {
      opensAt: new Date(opensAtMs).toISOString(),
      closesAt: new Date(opensAtMs + 60 * minute).toISOString(),
    };
    const state = Date.now() < opensAtMs ? 'ARMED' : 'OPEN';
    return {
      id: 'S1',
      state,
      challenge: 'none',
      newcomersWaitMs,
      lookAgainMs,
      revision: 'a',
      items: [
        { id: 'I1', price, remaining: soldOut ? 0 : 5 },
        { id: 'I2', price, remaining: soldOut ? 0 : 5 },
      ],
      ...times,
    };
  }
  const buyer = (storage = stored) =>
    scriptedClient(gateway, {
      token: () => tokenOf('ann'),
      tabs: tabs(),
      storage: {
        getItem: (name) => storage.get(name) ?? null,
        setItem: (name, value) => void storage.set(name, value),
        removeItem: (name) => void storage.delete(name),
      },
    });
  function open(storage?: Map<string, string>): SaleSession {
    const { client, sent: requests } = buyer(storage);
    sent = requests;
    const session = openSale(client, 'S1');
    session.subscribe(() => {});
    sessions.push(session);
    return session;
  }
  const after = (ms: number): Promise<void> => jest.advanceTimersByTimeAsync(ms).then(() => undefined);
  /** Web cryptography works on real threads, which the fake clock does not move. */
  const hasNumber = async (session: SaleSession): Promise<void> => {
    while ((session.view.place?.number ?? null) === null) await new Promise(setImmediate);
  };
  const posts = (): Sent[] => sent.filter(({ path, method }) => method === 'POST' && path.endsWith('/reservations'));
  const joins = (): number => sent.filter(({ path }) => path.endsWith('/entry-token')).length;
  const press = (itemId: string) => [{ itemId, quantity: 1 }];

  it('joins before the opening, learns the place from the draw, and keeps it after a reload and on another device', async () => {
    opensAtMs = Date.now() + 2 * minute;
    number = null;
    const times = { drawAt: new Date(opensAtMs - minute).toISOString(), opensAt: new Date(opensAtMs).toISOString() };
    line = lineAt({ ...times, state: 'joining', draw: null, counter: 0, validFrom: 1 });
    const session = open();
    await after(second);
    expect(session.view.place).toMatchObject({ state: 'draw', joined: 5_000 });
    expect(joins()).toBe(1);
    await after(minute);
    line = { ...line, state: 'drawn', draw };
    await after(line.joined * 5); // The pages of a crowd learn their numbers one after another.
    const drawn = drawnNumber(key, 'p ann', draw.joined);
    await hasNumber(session);
    expect(session.view.place).toMatchObject({ state: 'drawn', number: drawn });
    const reloaded = open();
    await after(second);
    await hasNumber(reloaded);
    expect([reloaded.view.place?.number, joins()]).toEqual([drawn, 0]);
    const elsewhere = open(new Map());
    await after(second);
    await hasNumber(elsewhere);
    expect([elsewhere.view.place?.number, joins()]).toEqual([drawn, 1]);
  });

  it('asks again without a click when the gateway could not add it to the line, and not before the time it was told', async () => {
    isFull = true;
    const session = open();
    await after(second);
    isFull = false;
    const requested = joins();
    await after(minute - 5 * second);
    expect([joins(), session.view.place]).toEqual([
      requested,
      expect.objectContaining({ state: 'joining', number: null }),
    ]);
    await after(10 * second);
    expect(session.view.place).toMatchObject({ state: 'waiting', number: 300 });
  });

  it('gets a number later if many others come late, and can choose an item before that', async () => {
    newcomersWaitMs = 1e9;
    const session = open();
    await after(5 * second);
    expect(session.view.place).toMatchObject({ state: 'joining', number: null, ahead: 5_900, unitsLeft: 200 });
    const pressed = session.reserve(press('I1'));
    await after(minute);
    expect([joins(), posts().length]).toEqual([0, 0]);
    expect(session.view).toMatchObject({ busy: null, refusal: null, wanted: press('I1') });
    newcomersWaitMs = 0;
    await after(10 * second);
    expect([joins(), session.view.place]).toEqual([1, expect.objectContaining({ state: 'waiting', number: 300 })]);
    line = { ...line, counter: 300 };
    await after(minute);
    expect([await pressed, posts().length]).toEqual([expect.objectContaining({ ok: true }), 1]);
  });

  it('need not wait for a turn in a sale without a line, however slow the platform is', async () => {
    line = lineAt({ state: 'none', counter: 0, last: 0 });
    isFull = true;
    fullMs = second;
    number = null;
    const session = open();
    const pressed = session.reserve(press('I1'));
    await after(10 * second);
    expect(session.view).toMatchObject({ busy: 'reserving', wanted: null, place: null });
    isFull = false;
    await after(5 * second);
    expect([(await pressed).ok, posts().length]).toEqual([true, 1]);
  });

  it('gets the place from another device at once', async () => {
    newcomersWaitMs = 1e9;
    const session = open();
    await after(minute);
    expect([joins(), session.view.place?.state]).toEqual([0, 'joining']);
    session.recallPlace();
    await after(second);
    expect([joins(), session.view.place]).toEqual([1, expect.objectContaining({ state: 'waiting', number: 300 })]);
  });

  it('can cancel the choice before getting a number', async () => {
    newcomersWaitMs = 1e9;
    const session = open();
    await after(5 * second);
    const pressed = session.reserve(press('I1'));
    await after(5 * second);
    session.stopWanting();
    newcomersWaitMs = 0;
    line = { ...line, counter: 300 };
    await after(minute);
    expect([await pressed, session.view.wanted, posts()]).toEqual([expect.objectContaining({ ok: false }), null, []]);
  });

  it('reserves when the number is called, with the key of the first attempt, and sends no request in between', async () => {
    const session = open();
    await after(second);
    const pressed = session.reserve(press('I1'));
    await after(5 * minute);
    expect(session.view).toMatchObject({ busy: null, refusal: null, wanted: press('I1'), place: { state: 'waiting' } });
    expect(posts()).toHaveLength(1);
    line = { ...line, counter: 300 };
    await after(minute);
    expect(await pressed).toMatchObject({ ok: true, value: { reservationId: 'R1' } });
    expect(posts().map((post) => post.key)).toEqual([posts()[0]!.key, posts()[0]!.key]);
    expect(session.view.wanted).toBeNull();
  });

  it('can choose another item while waiting, or cancel the choice', async () => {
    const session = open();
    await after(second);
    const first = session.reserve(press('I1'));
    await after(5 * second);
    const other = session.reserve(press('I2'));
    await after(5 * second);
    expect([await first, session.view.wanted]).toEqual([
      expect.objectContaining({ code: 'RATE_LIMITED' }),
      press('I2'),
    ]);
    session.stopWanting();
    line = { ...line, counter: 300 };
    await after(minute);
    expect([(await other).ok, session.view.wanted, posts().length]).toEqual([false, null, 2]);
    expect(session.view.place?.state).toBe('called');
  });

  it('who missed the turn gets a new place with the next click', async () => {
    const session = open();
    await after(second);
    line = { ...line, counter: 900, validFrom: 400, last: 950 };
    await after(minute);
    expect(session.view.place?.state).toBe('late');
    newcomersWaitMs = 1e9; // Only newcomers wait.
    await after(5 * second);
    void session.reserve(press('I1'));
    await after(5 * second);
    expect(session.view).toMatchObject({ wanted: press('I1'), place: { state: 'waiting', number: 951 } });
  });

  it('is called if units return after the sale sold out, and sees when no more units can return', async () => {
    const session = open();
    line = { ...line, state: 'sold-out', unitsLeft: 0 };
    await after(second);
    expect(session.view.place).toMatchObject({ state: 'sold-out', unitsUnpaid: 3, waitMs: null });
    line = { ...line, state: 'calling', unitsLeft: 1, counter: 300 };
    await after(20 * second);
    expect(session.view.place?.state).toBe('called');
    line = { ...line, state: 'over', unitsLeft: 0 };
    await after(20 * second);
    expect(session.view.place?.state).toBe('over');
  });

  it('sees one calm state while units return, can choose an item all the time, and gets it at the turn', async () => {
    line = { ...line, state: 'sold-out', unitsLeft: 0 };
    soldOut = true;
    const session = open();
    await after(second);
    const seen = new Set<string>();
    session.subscribe(() => seen.add([session.view.phase, session.view.place?.state, session.view.canReserve].join()));
    const pressed = session.reserve(press('I1'));
    for (let returned = 0; returned < 6; returned++) {
      soldOut = !soldOut;
      line = { ...line, state: soldOut ? 'sold-out' : 'calling', unitsLeft: soldOut ? 0 : 2, counter: 177 };
      await after(20 * second);
    }
    expect([[...seen], posts(), session.view.wanted]).toEqual([['sold-out,sold-out,at-turn'], [], press('I1')]);
    soldOut = false;
    line = { ...line, state: 'calling', unitsLeft: 1, counter: 300 };
    await after(20 * second);
    expect(await pressed).toMatchObject({ ok: true });
  });

  it('is asked to buy when the number is called, but not while the sale is paused', async () => {
    line = { ...line, counter: 300 };
    const session = open();
    await after(second);
    expect(saleText(session.view, 'en')).toBe('It is your turn: you can buy now.');
    expect(saleText({ ...session.view, phase: 'paused' }, 'en')).toBe('The sale is paused. It will continue soon.');
  });

  it('learns within seconds that everything was taken after the call', async () => {
    line = { ...line, counter: 300 };
    const session = open();
    await after(second);
    expect(session.view.place?.state).toBe('called');
    soldOut = true;
    line = { ...line, state: 'sold-out', unitsLeft: 0, counter: 250 };
    await after(5 * second);
    expect(session.view.place?.state).toBe('sold-out');
  });

  const lastParts = (): string[] => sent.splice(0).map(({ path }) => path.slice(path.lastIndexOf('/') + 1));

  it('in a crowd, sends nothing at the opening, and reads the line shortly before the turn', async () => {
    lookAgainMs = 10 * minute;
    number = 3_000;
    opensAtMs = Date.now() + 30 * second;
    const opensAt = new Date(opensAtMs).toISOString();
    line = lineAt({ opensAt, state: 'drawn', counter: 0, validFrom: 1, perSecond: null, plannedPerSecond: 100 });
    const session = open();
    await after(second);
    expect(lastParts()).toEqual(['description', 'stock', 'entry-token', 'line']);
    await after(45 * second);
    expect([lastParts(), session.view.canReserve, session.view.place?.state]).toEqual([[], 'at-turn', 'waiting']);
    line = { ...line, state: 'calling', counter: 3_000 };
    await after(15 * second);
    expect([lastParts(), session.view.canReserve]).toEqual([['line', 'stock'], 'now']);
  });

  it.each([
    { who: 'has a number before the opening', opensInMs: 30 * second, own: 300, state: 'drawn', last: 'waiting' },
    { who: 'waits for a late draw', opensInMs: 30 * second, own: null, state: 'joining', last: 'draw' },
    { who: 'comes after the opening', opensInMs: -minute, own: 300, state: 'calling', last: 'waiting' },
  ] as const)('is never told to reserve now beside a place that is not called: $who', async (one) => {
    opensAtMs = Date.now() + one.opensInMs;
    number = one.own;
    const opensAt = new Date(opensAtMs).toISOString();
    line = lineAt({ opensAt, state: one.state, draw: one.own ? draw : null, counter: 0, validFrom: 1 });
    const session = open();
    const seen = new Set();
    session.subscribe(() => session.view.place && session.view.phase === 'open' && seen.add(session.view.canReserve));
    await after(minute);
    expect([[...seen], session.view.place?.state]).toEqual([['at-turn'], one.last]);
  });

  it('on a hidden page, reads only the line, seldom, and looks once when the page is shown', async () => {
    const page = fakePage();
    lookAgainMs = 1_200;
    number = 20_000;
    const session = open();
    await after(second);
    page.visibilityState = 'hidden';
    lastParts();
    await after(3 * minute);
    expect(lastParts()).toEqual([]);
    page.visibilityState = 'visible';
    page.dispatchEvent(new Event('visibilitychange'));
    await after(second);
    expect(lastParts().sort()).toEqual(['line', 'stock']);
    page.visibilityState = 'hidden';
    line = { ...line, counter: 20_000 };
    await after(5 * minute);
    expect([lastParts(), session.view.place?.state]).toEqual([['line', 'stock'], 'called']);
    await after(30 * minute);
    expect(lastParts()).toEqual([]);
  });

  it('who was called too late for the last unit sends no second attempt when the line is over', async () => {
    line = { ...line, counter: 300 };
    const session = open();
    await after(100);
    soldOut = true;
    line = { ...line, state: 'sold-out', unitsLeft: 0 };
    const pressed = session.reserve(press('I1'));
    await after(5 * second);
    line = { ...line, state: 'over', unitsUnpaid: 0 };
    await after(minute);
    expect([await pressed, posts().length]).toEqual([
      expect.objectContaining({ code: 'SOLD_OUT', mayReturn: false }),
      1,
    ]);
  });

  it('also waits for the turn if a program calls only `reserve`', async () => {
    const { client } = buyer();
    let waited = 0;
    const result = reserve(client, 'S1', press('I1'), { onWait: () => waited++ });
    await after(5 * second);
    line = { ...line, counter: 300 };
    await after(minute);
    expect([await result, waited]).toEqual([expect.objectContaining({ ok: true }), 1]);
  });
});
