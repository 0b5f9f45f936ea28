import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { eventually } from '@floodgate/platform/testing';
import type { Redis } from 'ioredis';
import { LaneFixture, laneLoad } from '../support/lane-fixture.js';
import { connectRedis, PrivateRedis } from '../support/private-redis.js';

jest.setTimeout(60_000);

// These tests flush, restart and fill the Redis server, so they need their own.
let server: PrivateRedis;
let redis: Redis;
let lane: LaneFixture;

beforeAll(async () => {
  // Redis writes its file before it responds, so a kill loses nothing. With fsync, each command would wait for the disk.
  server = await PrivateRedis.start('--appendonly', 'yes', '--appendfsync', 'no');
  redis = await connectRedis(server.url);
});
beforeEach(() => {
  lane = new LaneFixture(redis);
});
afterAll(async () => {
  redis.disconnect();
  await server.stop();
});

const begin = async (epoch: number, change = {}): Promise<{ word: string; load: string }> =>
  lane.loads.begin(lane.keys, laneLoad(lane.saleId, { epoch, ...change }));
const open = (load: string): Promise<string> => lane.loads.open(lane.keys, load, { version: 1, state: 'ARMED' }, 0);

describe('the results of the steps of a load', () => {
  it('are `loading`, then `selling`; a later load gets `selling` for the same epoch, and `older` for an earlier one', async () => {
    const { word, load } = await begin(2);
    expect([word, await lane.loads.recount(lane.keys, load), await open(load)]).toEqual([
      'loading',
      'recounted',
      'selling',
    ]);
    expect([(await begin(2)).word, (await begin(1)).word]).toEqual(['selling', 'older']);
  });

  it('are `superseded` if another load with the same epoch begins before the first one ends', async () => {
    const first = await begin(1);
    const second = await begin(1);
    expect(second.word).toBe('loading');
    expect([await lane.loads.recount(lane.keys, first.load), await open(first.load)]).toEqual([
      'superseded',
      'superseded',
    ]);
    expect([await lane.loads.recount(lane.keys, second.load), await open(second.load)]).toEqual([
      'recounted',
      'selling',
    ]);
  });

  it('include `beats`, which increase until the load ends, so that other processes see its progress', async () => {
    const first = await begin(1);
    const beats = async (): Promise<number> => (await lane.view()).beats;
    expect([
      await lane.loads.beat(lane.keys, first.load),
      await beats(),
      await lane.loads.beat(lane.keys, first.load),
      await beats(),
    ]).toEqual(['loading', 1, 'loading', 2]);
    const second = await begin(2);
    expect([
      await lane.loads.beat(lane.keys, first.load),
      await open(second.load),
      await lane.loads.beat(lane.keys, second.load),
      await beats(),
    ]).toEqual(['superseded', 'selling', 'superseded', 2]);
  });

  it('are `restarted` if Redis restarted during or after the load', async () => {
    const { load } = await begin(1);
    await reconnected(() => server.restart());
    expect(await open(load)).toBe('restarted');
    const again = await begin(1);
    expect(await open(again.load)).toBe('selling');
    await reconnected(() => server.restart());
    expect((await begin(1)).word).toBe('restarted');
  });

  it('are restarted, not superseded, if Redis lost all data during the load', async () => {
    const { load } = await begin(1);
    await redis.flushall();
    expect([await lane.loads.beat(lane.keys, load), await open(load)]).toEqual(['superseded', 'restarted']);
    // The next load has another name, so a process that knows the lost load does not confuse the two.
    expect((await begin(1)).load).not.toBe(load);
  });

  it('do not bring back old times of the sale, whichever message is late', async () => {
    const old = { version: 3, state: 'ARMED', opensAtMs: 1_000, closesAtMs: 2_000 } as const;
    const moved = { ...old, version: 5, closesAtMs: 9_000 };
    const { load } = await begin(1, old);
    await lane.stock.changeState(lane.keys, moved);
    await lane.loads.open(lane.keys, load, { ...old, version: 4 }, 0);
    expect(await lane.view()).toMatchObject({ version: 5, opensAtMs: 1_000, closesAtMs: 9_000 });
    const again = await begin(2, old);
    expect(await lane.view()).toMatchObject({ version: 5, closesAtMs: 9_000 });
    await lane.loads.open(lane.keys, again.load, { ...moved, version: 6, closesAtMs: 10_000 }, 0);
    expect(await lane.view()).toMatchObject({ version: 6, closesAtMs: 10_000 });
  });

  it('do not replace a newer state of the sale by an older one', async () => {
    const { load } = await begin(1, { version: 3, state: 'ARMED' });
    await lane.stock.changeState(lane.keys, { version: 5, state: 'PAUSED' });
    await lane.loads.open(lane.keys, load, { version: 4, state: 'ARMED' }, 0);
    expect(await lane.view()).toMatchObject({ version: 5, state: 'PAUSED' });
    const again = await begin(2, { version: 6, state: 'ARMED' });
    await lane.loads.open(lane.keys, again.load, { version: 7, state: 'ENDED' }, 0);
    expect(await lane.view()).toMatchObject({ version: 7, state: 'ENDED', selling: true, epoch: 2 });
  });
});

describe('the selling script', () => {
  it('is gone after a restart or a script flush, and only a load brings it back', async () => {
    await lane.load();
    expect(await lane.words(lane.attempt('ada', 'k'))).toEqual(['reserved']);
    await redis.script('FLUSH');
    expect(await lane.reserve(lane.attempt('bob', 'k'))).toMatchObject({ word: 'no-script' });
    await lane.sync(lane.row(lane.attempt('ada', 'k'), 1, 'open'));
    await lane.view();
    expect(await lane.reserve(lane.attempt('bob', 'k'))).toMatchObject({ word: 'no-script' });
    expect(await lane.loads.knowsSellingScript(redis)).toBe(false);
    await lane.load();
    await reconnected(() => server.restart());
    expect(await lane.reserve(lane.attempt('bob', 'k'))).toMatchObject({ word: 'no-script' });
  });

  it('has an unknown outcome if the server is gone', async () => {
    await lane.load();
    await server.kill();
    expect(await lane.reserve(lane.attempt('ada', 'k'))).toMatchObject({ word: 'unknown' });
    await reconnected(() => server.run());
  });
});

describe('a rebuild', () => {
  it('after Redis has lost all data starts from the allotment, and adds the reservations from Postgres', async () => {
    await lane.load({ perAccount: 5 });
    const unpaid = lane.attempt('ada', 'k', [[1, 2]]);
    const paid = lane.attempt('bob', 'k', [[2, 1]]);
    const closed = lane.attempt('cat', 'k');
    await lane.decide(unpaid, paid, closed);
    const rows = [
      lane.row(unpaid, 1, 'open', { number: 1 }),
      lane.row(paid, 2, 'paid', { number: 2 }),
      lane.row(closed, 2, 'closed', { number: 3 }),
    ];
    await redis.flushall();
    await lane.load({ perAccount: 5 }, rows);
    expect(await lane.counts()).toEqual({ 1: [3, 2], 2: [2, 0] });
    expect(await redis.hgetall(lane.keys.buyer)).toEqual({ ada: '2', bob: '1' });
    expect(await lane.results(unpaid, closed, lane.attempt('dan', 'k'))).toMatchObject([
      { word: 'replayed', number: 1 },
      { word: 'replayed', number: 3 },
      { word: 'reserved', number: 4 },
    ]);
  });

  it('keeps reservations that Postgres does not have yet, and the relay publishes them under the new epoch', async () => {
    await lane.load();
    const known = lane.attempt('ada', 'k', [[1, 2]]);
    const unknown = lane.attempt('bob', 'k', [[1, 1]]);
    await lane.decide(known);
    await lane.decide(unknown);
    await lane.load({}, [lane.row(known, 2, 'closed')]);
    expect(await lane.counts()).toEqual({ 1: [4, 1], 2: [3, 0] });
    const { entries } = await lane.relay.unconfirmed(lane.keys, lane.epoch, 0, 10);
    expect(entries.flatMap(({ reservations }) => reservations).map(({ rid }) => rid)).toEqual([unknown.rid]);
    expect(await lane.decide(unknown)).toMatchObject({
      results: [{ word: 'replayed', number: 2 }],
      unconfirmed: [{ rid: unknown.rid, ipHash: '' }],
    });
  });

  it('after Redis has lost the data of its last seconds updates old reservations and adds the lost ones', async () => {
    await lane.load();
    const kept = lane.attempt('ada', 'k', [[1, 2]]);
    const lost = lane.attempt('bob', 'k', [[1, 1]]);
    await lane.decide(kept);
    await lane.load({}, [lane.row(kept, 3, 'paid', { number: 1 }), lane.row(lost, 1, 'open', { number: 2 })]);
    expect(await lane.counts()).toEqual({ 1: [2, 1], 2: [3, 0] });
    expect(await lane.words(lost, kept)).toEqual(['replayed', 'replayed']);
    expect(await lane.results(lane.attempt('cat', 'k'))).toMatchObject([{ word: 'reserved', number: 3 }]);
  });

  it('restores deleted counters', async () => {
    await lane.load({ perAccount: 5 });
    await lane.decide(lane.attempt('ada', 'k', [[1, 2]]));
    await redis.del(lane.keys.stock, lane.keys.buyer, lane.keys.admitted);
    await lane.load({ perAccount: 5 });
    expect(await lane.counts()).toEqual({ 1: [3, 2], 2: [3, 0] });
    expect(await redis.hgetall(lane.keys.buyer)).toEqual({ ada: '2' });
    expect((await lane.view()).accounts).toEqual(['ada']);
  });

  it('counts each reservation once, even if a sync updates it first, or the load begins several times', async () => {
    await lane.load({ items: [{ itemId: lane.item(1), allotment: 3_000, perAccount: null }] });
    const attempts = Array.from({ length: 2_500 }, (_, index) => lane.attempt(`account${index}`, 'k'));
    for (let from = 0; from < attempts.length; from += 250) await lane.decide(...attempts.slice(from, from + 250));
    const items = [{ itemId: lane.item(1), allotment: 3_000, perAccount: null }];
    await begin(2, { items });
    await lane.sync(...attempts.slice(0, 500).map((attempt) => lane.row(attempt, 1, 'open')));
    const { load } = await begin(2, { items });
    const recounting = lane.loads.recount(lane.keys, load);
    // Rows are paid, closed or repeated while the reservations are counted page by page.
    await lane.sync(...attempts.slice(400, 600).map((attempt) => lane.row(attempt, 2, 'paid')));
    await lane.sync(...attempts.slice(2_400).map((attempt) => lane.row(attempt, 2, 'closed')));
    expect(await recounting).toBe('recounted');
    await lane.sync(...attempts.slice(0, 500).map((attempt) => lane.row(attempt, 1, 'open')));
    expect(await open(load)).toBe('selling');
    expect(await lane.counts()).toEqual({ 1: [600, 2_200] });
    expect(await lane.heldOnRecord()).toEqual({ 1: 2_400 });
    expect((await lane.view()).admittedTotal).toBe(2_500);
  });

  it('does not give the number of a lost reservation again, whether its row came before or during the load', async () => {
    await lane.load();
    const lost = lane.attempt('ada', 'k');
    await lane.sync(lane.row(lost, 1, 'open', { number: 41 }));
    const { load } = await begin(2);
    await lane.sync(lane.row(lost, 2, 'closed', { number: 41 }));
    await lane.loads.recount(lane.keys, load);
    await open(load);
    lane.epoch = 2;
    expect(await lane.results(lane.attempt('bob', 'k'))).toMatchObject([{ word: 'reserved', number: 42 }]);
  });

  it('skips the numbers that lost and undecided reservations may have', async () => {
    await lane.load();
    await lane.decide(lane.attempt('ada', 'k'));
    const { load } = await begin(2);
    await lane.loads.recount(lane.keys, load);
    await lane.loads.open(lane.keys, load, { version: 1, state: 'ARMED' }, 256);
    lane.epoch = 2;
    expect(await lane.results(lane.attempt('bob', 'k'))).toMatchObject([{ word: 'reserved', number: 258 }]);
  });
});

it('without free memory refuses reservations, but still releases units and answers the stock update', async () => {
  await lane.load();
  const attempt = lane.attempt('ada', 'k');
  await lane.decide(attempt);
  await redis.config('SET', 'maxmemory', '1mb');
  try {
    expect(await lane.reserve(lane.attempt('bob', 'k'))).toEqual({
      word: 'refused',
      detail: expect.stringMatching(/^OOM/),
    });
    await expect(lane.sync(lane.row(attempt, 2, 'closed'))).resolves.toMatchObject({ applied: 1 });
    expect(await lane.stock.changeState(lane.keys, { version: 9, state: 'PAUSED' })).toBe('changed');
    expect(await lane.counts()).toEqual({ 1: [5, 0], 2: [3, 0] });
  } finally {
    await redis.config('SET', 'maxmemory', '0');
  }
});

/** Restarts the server, and waits until the test's connection works again. */
async function reconnected(restart: () => Promise<void>): Promise<void> {
  await restart();
  await eventually(() => redis.ping());
}
