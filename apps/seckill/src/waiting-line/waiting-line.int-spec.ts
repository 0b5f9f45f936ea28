import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import {
  drawKey,
  drawnNumber,
  drawSeed,
  joinedDigest,
  pseudonymOf,
  rehearsalId,
  type StockUpdate,
  type WaitingLine,
} from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import type { Redis } from 'ioredis';
import { RedisClock } from '../fence/redis-clock.js';
import { SeckillHarness } from '../support/seckill-harness.js';
import { PrivateRedis } from '../support/private-redis.js';
import { ClaimStore } from './claims/claim.store.js';
import { WaitingLineService } from './waiting-line.service.js';
import { WaitingLineStore } from './waiting-line.store.js';

let server: PrivateRedis;
let redis: Redis;
let store: WaitingLineStore;
let saleId: string;
const secret = 'ab'.repeat(16);

beforeAll(async () => {
  server = await PrivateRedis.start();
  redis = await server.connect();
  store = new WaitingLineStore(redis);
});
afterAll(async () => {
  redis.disconnect();
  await server.stop();
});
beforeEach(() => {
  saleId = `L${randomUUID().replaceAll('-', '').slice(0, 12)}`;
});

const hour = 3_600_000;
const names = (...accounts: string[]) =>
  accounts.map((account) => ({ pseudonym: pseudonymOf(secret, account), drawn: 0 }));
const waitingLine = (drawInMs: number, known = { joined: 0, last: 0 }) => ({
  saleId,
  drawAtMs: Date.now() + drawInMs,
  opensAtMs: Date.now() + drawInMs + 100,
  closesAtMs: Date.now() + hour,
  ...known,
});

const numbersOf = async (request: Parameters<WaitingLineStore['join']>[0]) => (await store.join(request)).numbers;

describe('joining', () => {
  it('puts accounts into the draw once, however often they ask', async () => {
    expect(await numbersOf({ ...waitingLine(hour), accounts: names('a', 'b', 'a') })).toEqual([0, 0, 0]);
    expect(await numbersOf({ ...waitingLine(hour), accounts: names('b') })).toEqual([0]);
    expect((await store.look(saleId))?.fields.get('joined')).toBe('2');
  });

  it('after the draw gives each account one number, in the order of joining', async () => {
    await redis.hset(`{${saleId}:line}:line`, { drawAtMs: Date.now() - 1, joined: 2 });
    await redis.hset(`{${saleId}:line}:numbers`, { [pseudonymOf(secret, 'a')]: 0, [pseudonymOf(secret, 'b')]: 0 });
    expect(await numbersOf({ ...waitingLine(hour), accounts: names('c', 'd', 'c', 'a') })).toEqual([3, 4, 3, 0]);
  });

  it('again gives a new number only to a person who has used the place, and keeps the list of the draw', async () => {
    await store.join({ ...waitingLine(hour), accounts: names('a', 'b') });
    await store.advance(saleId, 0, { drawAtMs: 1 });
    const accounts = names('a', 'b').map((one) => ({ ...one, drawn: 2 }));
    const { pseudonym } = accounts[0]!;
    const outcome = { pseudonym, rid: 'r1', outcome: 'reserved', number: 2, rank: 2, itemIds: [] } as const;
    await new ClaimStore(redis).settle(saleId, { outcomes: [outcome] });
    expect(await numbersOf({ ...waitingLine(-1), accounts })).toEqual([3, 0]);
    expect(await numbersOf({ ...waitingLine(-1), accounts })).toEqual([3, 0]);
    const places: [string, number][] = [];
    for await (const page of store.pages(saleId)) places.push(...page);
    expect(places.filter(([one]) => one === pseudonym).map(([, number]) => number)).toEqual([0, 3]);
  });

  it('keeps the place that an earlier release has given to an account', async () => {
    await store.join({ ...waitingLine(-1), accounts: names('Ann+x@shop.example') });
    const [person, known, other] = names('ann@shop.example', 'Ann+x@shop.example', 'ann+y@shop.example');
    const accounts = [other, known].map((account) => ({ ...account!, ofPerson: person }));
    expect(await store.join({ ...waitingLine(-1), accounts })).toEqual({ numbers: [2, 1], ofPersons: [0] });
  });

  it('gives the numbers after those that the gateways know, if Redis has lost the line', async () => {
    expect(await numbersOf({ ...waitingLine(-1, { joined: 50, last: 70 }), accounts: names('a') })).toEqual([71]);
  });
});

it('a line is kept for a week after the sale, and for two minutes after a rehearsal', async () => {
  const kept = async () => {
    const { closesAtMs } = waitingLine(hour);
    await store.join({ ...waitingLine(hour), closesAtMs, accounts: names('a') });
    const ms = await Promise.all(['line', 'numbers'].map((part) => redis.pexpiretime(`{${saleId}:line}:${part}`)));
    return ms.map((untilMs) => untilMs - closesAtMs);
  };
  expect(await kept()).toEqual([7 * 24 * hour, 7 * 24 * hour]);
  saleId = rehearsalId(saleId.slice(0, 7));
  expect(await kept()).toEqual([120_000, 120_000]);
});

it('only one of two processes that have read the same version moves a counter', async () => {
  await store.join({ ...waitingLine(hour), accounts: names('a') });
  const words = await Promise.all([store.advance(saleId, 0, { counter: 1 }), store.advance(saleId, 0, { counter: 2 })]);
  expect(words.sort()).toEqual(['advanced', 'outdated']);
});

describe('a line of a running seckill', () => {
  let seckill: SeckillHarness;
  beforeAll(async () => {
    seckill = await SeckillHarness.start({ redis: server.url });
    await seckill.run({ redis: server.url });
    // A process dates reports by Redis's clock, which it reads soon after its start.
    for (const instance of [0, 1]) await eventually(() => expect(seckill.get(RedisClock, instance).now()).not.toBe(0));
  });
  afterAll(() => seckill.close());

  const newest = (of: string): WaitingLine | undefined =>
    seckill.stockUpdates
      .flatMap((stockUpdate: StockUpdate) => stockUpdate.lines ?? [])
      .filter((one) => one.saleId === of)
      .toSorted((a, b) => a.version - b.version)
      .at(-1);
  const waitingLineWhen = async (is: (one: WaitingLine) => boolean): Promise<WaitingLine> =>
    eventually(() => {
      const found = newest(saleId);
      if (!found || !is(found)) throw new Error(`the line is ${JSON.stringify(found)}`);
      return found;
    });
  const join = (drawInMs: number, opensInMs: number, ...accounts: string[]) =>
    seckill.client.request('join-line', {
      ...waitingLine(drawInMs),
      opensAtMs: Date.now() + opensInMs,
      accounts: names(...accounts),
    });

  // This test comes first: once a process knows a line or a busy gateway, it writes the pace in each round.
  it('a gateway learns with its report what came to the others, and a quiet one does not change the pace', async () => {
    const quiet = { judged: 1, waitedMs: 0, waiting: 0, soon: 0, away: 0, calling: true, pace: 0, lines: [] };
    const sales = [{ saleId: 'S', attempts: 40, refused: { SOLD_OUT: 3 } }];
    expect(await seckill.client.request('report-line', { ...quiet, gateway: 'quiet-1', sales })).toEqual({
      ok: true,
      value: null,
    });
    expect(
      await seckill.client.request('report-line', { ...quiet, gateway: 'quiet-2', sales, watched: ['S'] }),
    ).toEqual({
      ok: true,
      value: [{ saleId: 'S', attempts: 80, refused: { SOLD_OUT: 6 } }],
    });
    for (const instance of [0, 1]) await seckill.get(WaitingLineService, instance).run();
    expect((await new WaitingLineStore(redis).lookAtPace())!.fields.has('pace')).toBe(false);
    await redis.del('line-pace:floodgate');
  });

  it('is drawn, is called from the opening on, and continues even if Redis loses all data', async () => {
    saleId = await seckill.arm({ opensAtMs: Date.now() - 1_000 });
    await join(hour, hour, 'a', 'b', 'c');
    await redis.hset(`{${saleId}:line}:line`, { drawAtMs: Date.now() });
    const drawn = await waitingLineWhen(({ draw }) => draw !== null);
    const sorted = ['a', 'b', 'c'].map((account) => pseudonymOf(secret, account)).sort();
    expect(drawn.draw).toEqual({ joined: 3, digest: joinedDigest(sorted), beacon: null });
    const key = drawKey(drawSeed(secret), drawn.draw!);
    for (const pseudonym of sorted) expect([1, 2, 3]).toContain(drawnNumber(key, pseudonym, 3));
    const called = await waitingLineWhen(({ counter }) => counter === 3);
    // Only one process got the request to join. The other one finds the line by itself.
    for (const instance of [0, 1])
      await eventually(() => {
        const known = seckill.get(WaitingLineService, instance).known.get(saleId);
        expect(known).toMatchObject({ counter: 3, stillSinceMs: null });
        // The first buyers are called before the opening too, so the counter does not show that the line has the sale's times.
        expect(known!.opensAtMs).toBeLessThan(Date.now());
      });
    expect(called).toMatchObject({ validFrom: 1, last: 3, stopped: null });
    expect((await seckill.client.request('get-board', { saleIds: null })).lines).toContainEqual(
      expect.objectContaining({
        saleId,
        counter: 3,
        stillSinceMs: null,
        pace: { perSecond: 1_000, limitedBy: 'demand' },
      }),
    );
    await redis.flushall();
    const lostAtMs = Date.now();
    const restored = await waitingLineWhen(({ atMs }) => atMs > lostAtMs);
    expect(restored).toMatchObject({ counter: 3, last: 3, draw: drawn.draw });
    expect((await join(-1, -1, 'd')) as unknown).toEqual({ ok: true, value: { numbers: [4], ofPersons: [] } });
  });

  it('ends with a sale that is ended early', async () => {
    saleId = await seckill.arm({ opensAtMs: Date.now() - 1_000 });
    await join(-1, -1, 'a', 'b');
    await waitingLineWhen(({ atMs, closesAtMs }) => atMs < closesAtMs);
    await seckill.publisher.publish('sale.changed', { saleId, version: 5, state: 'ENDED' });
    expect(await waitingLineWhen(({ atMs, closesAtMs }) => atMs > closesAtMs)).toMatchObject({ last: 2 });
  });

  it('begins with what a busy sale without a line has shown', async () => {
    saleId = await seckill.arm({ opensAtMs: Date.now() - 1_000 });
    const load = {
      gateway: 'g',
      judged: 4_000,
      waitedMs: 20,
      waiting: 0,
      soon: 0,
      away: 0,
      calling: true,
      pace: 0,
      lines: [],
    };
    await eventually(async () => {
      await seckill.client.request('report-line', load);
      const { fields } = (await new WaitingLineStore(redis).lookAtPace())!;
      expect(JSON.parse(fields.get('pace') ?? '{}').pace).toBeGreaterThan(1_000);
    });
    await redis.del('line-pace:floodgate');
  });

  it('begins with the pace that a rehearsal has measured, and shares the pace only with lines of sales that sell', async () => {
    const selling = saleId;
    saleId = 'Elsewhere';
    await join(-1, -1, 'p', 'q');
    await waitingLineWhen(({ last }) => last === 2);
    saleId = selling;
    const response = await seckill.client.request('set-line-pace', { reservationsPerSecond: 321 });
    expect(response).toEqual({ ok: true, value: null });
    await join(hour, hour, 'a');
    const { perSecond, pace } = await waitingLineWhen((one) => one.pace?.perSecond === 321 && one.perSecond < 1_000);
    expect([pace!.limitedBy, perSecond]).toEqual(['demand', 321]);
  });
});
