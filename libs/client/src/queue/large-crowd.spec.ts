import { afterEach, beforeAll, beforeEach, expect, it, jest } from '@jest/globals';
import { buyerState, describeState, openSale, type SaleSession } from '../index.js';
import { FakeQueue } from '../test-kit/fake-queue.js';
import { FakeDrop } from '../testing/fake-drop.js';
import { scriptedClient, tokenOf, type Sent } from '../testing/scripted-client.js';
import { loadLanguage, type BuyerLanguage } from '../texts/buyer-language.js';

let drop: FakeDrop;
let queue: FakeQueue;
let session: SaleSession;
let crowd: number;
/** For each size that the buyer wants. */
let demand: { waiting: number; servedUpToRank: number };
let reads: string[];
let shown: Set<string>;

// Loading a module takes real time, which the fake clock does not wait for.
beforeAll(() => Promise.all([import('./estimate.js'), loadLanguage('de')]));
beforeEach(() => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  jest.spyOn(Math, 'random').mockReturnValue(0.899);
  drop = new FakeDrop();
  drop.queue = queue = new FakeQueue();
  [queue.rank, crowd, demand, reads, shown] = [null, 40_000, { waiting: 4_000, servedUpToRank: 0 }, [], new Set()];
  drop.postpone(4);
  for (const part of [drop.sale, drop.stock]) Object.assign(part, { revision: 'r1' });
});
afterEach(() => {
  session.close();
  jest.restoreAllMocks();
  jest.useRealTimers();
});

/** @param second counted from the opening */
const until = (second: number) =>
  jest.advanceTimersByTimeAsync(Date.parse(drop.sale.opensAt) + second * 1_000 - Date.now());
const state = () => buyerState(session.view, { nowMs: 0 });
const details = (language: BuyerLanguage = 'en') => describeState(state(), language).details;

/** @param rank that of an entry that has missed the draw's list */
async function join({ sizes = ['42'], rank = null as number | null } = {}): Promise<void> {
  const drawAt = new Date(Date.parse(drop.sale.opensAt) - 60_000).toISOString();
  const [entry, progress] = [queue.entry.bind(queue), queue.progress.bind(queue)];
  queue.entry = (made) => entry(made) && { ...entry(made)!, pseudonym: 'ann', drawAt, ...(rank && { rank }) };
  queue.progress = (made) => ({
    ...progress(made),
    waiting: crowd,
    items: sizes.map((itemId) => ({ itemId, ...demand })),
    ...(queue.rank && { draw: { key: '00', joined: crowd } }),
  });
  const respond = (request: Sent): Response => {
    reads.push(request.path.split('/').at(-1)!);
    return drop.answer(request);
  };
  session = openSale(scriptedClient(respond, { token: () => tokenOf('Ann') }).client, 'S1');
  session.subscribe(() => shown.add(state().name));
  await until(-235);
  void session.reserve(
    sizes.map((itemId) => ({ itemId, quantity: 1 })),
    { waitsForReturns: true },
  );
  await until(-230);
  reads = [];
}

/** Real cryptography would not follow the fake clock. */
function draw(rank: number, ahead: number): void {
  const ticket = new DataView(new ArrayBuffer(32));
  ticket.setUint32(0, ((rank - 0.5) / crowd) * 2 ** 32);
  jest.spyOn(crypto.subtle, 'importKey').mockResolvedValue({} as never);
  jest.spyOn(crypto.subtle, 'sign').mockResolvedValue(ticket.buffer);
  Object.assign(queue, { rank, ahead });
}

function sellOutUpTo(rank: number): void {
  [drop.stock.state, demand.servedUpToRank] = ['OPEN', rank];
  if (queue.rank! <= rank) queue.ahead = 0;
  queue.progress(drop);
  Object.assign(drop.stock.items[0]!, { remaining: 0, unpaid: 5 });
}

it('a page far back learns its chances and its result from the stock, and reads its entry once it may have won', async () => {
  await join();
  draw(20_000, 1_987);
  await until(-1);
  expect(details()).toContain('About 2,000 people are ahead of you. Your chances are low.');
  expect(details('zh-CN')).toContain('您前面约有 2,000 人。抢到的机会较小。');
  expect(details('de')).toContain('Etwa 2.000 Personen sind vor Ihnen. Ihre Chancen sind gering.');
  sellOutUpTo(50);
  await until(110);
  expect(reads).toEqual(['stock', 'stock']);
  expect(session.view.place).toMatchObject({ state: 'sold-out', number: 20_000, ahead: 2_000 });
  [drop.stock.items[0]!.remaining, queue.ahead, demand.servedUpToRank] = [1, 0, 19_700];
  await until(410);
  expect(session.view.toPay?.id).toBe('R1');
});

it.each([
  ['at the front', 30, 3, 4_000, 5, ['stock', 'queue-entry']],
  ['far back who wants an unpopular size', 39_000, 4, 5, 5, ['stock', 'queue-entry']],
  ['far back who moves up at the last moment', 39_000, 8, 9, 5, ['stock', 'queue-entry']],
  ['of one of very many units', 15_000, 1_500, 4_000, 1_900, ['stock']],
])(
  'a winner %s has a position before the opening, and the order within 12 s',
  async (_, rank, ahead, waiting, units, early) => {
    [demand.waiting, drop.stock.items[0]!.remaining] = [waiting, units];
    await join();
    draw(rank, ahead);
    await until(-1);
    expect([reads, session.view.place?.ahead]).toEqual([early, ahead]);
    sellOutUpTo(rank);
    await until(12);
    expect(state().name).toBe('to-pay');
  },
);

it('a winner leaves the entry alone during a late draw, and is never told that the size is gone', async () => {
  await join();
  await until(0);
  drop.stock.state = 'OPEN';
  await until(30);
  expect(new Set(reads)).toEqual(new Set(['stock']));
  draw(1, 0);
  sellOutUpTo(50);
  await until(45);
  expect([shown.has('to-pay'), shown.has('size-gone')]).toEqual([true, false]);
});

it('a near miss learns the result from the stock, and then the same position as their email', async () => {
  [crowd, demand.waiting] = [200, 30];
  await join();
  draw(82, 11);
  await until(-1);
  expect(details()).toMatch(/^11 people are ahead of you/);
  sellOutUpTo(10);
  [queue.ahead, reads] = [9, []];
  await until(15);
  expect(reads).not.toContain('queue-entry');
  expect(details()).toMatch(/^About 10 people are ahead of you\. Your chances are low/);
  await until(30);
  expect(details()).toMatch(/^9 people are ahead of you\. Your chances are low/);

  // Somebody ahead leaves.
  [queue.ahead, demand.waiting] = [8, 29];
  await until(330);
  expect(details()).toMatch(/^8 people are ahead of you/);
});

it('a cart has a position for each sold-out item, and keeps its chances', async () => {
  [crowd, demand.waiting] = [200, 30];
  await join({ sizes: ['42', '47'] });
  draw(82, 9);
  await until(-1);
  expect(details().match(/9 people are ahead of you/g)).toHaveLength(2);
  sellOutUpTo(10);
  await until(30);
  expect(details()).toMatch(/^[^:]*42[^:]*: 9 people are ahead of you\. Your chances are low/);
});

it('an entry made during the draw has no odds until it has a position', async () => {
  crowd = 2_000;
  await join({ rank: 2_001 });
  expect(session.view.place).toMatchObject({ number: 2_001, odds: null });
  draw(2_001, 1);
  await until(-1);
  expect(session.view.place).toMatchObject({ ahead: 1, odds: 'likely' });
});

it.each([
  ['a cart', ['42', '47'], {}, 'unlikely'],
  ['a size with another wave to come', ['42'], { nextUnitsAt: '2099-01-01T00:00:00Z' }, null],
])('far back, the odds of %s are honest', async (_, sizes, wave, odds) => {
  Object.assign(drop.stock.items[0]!, wave);
  await join({ sizes });
  draw(20_000, 1_987);
  await until(-1);
  expect(session.view.place).toMatchObject({ ahead: 2_000, odds });
});
