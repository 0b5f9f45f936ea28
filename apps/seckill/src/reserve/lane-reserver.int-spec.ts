import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import type { Attempt } from '@floodgate/contracts';
import { Publisher } from '@floodgate/platform';
import { blockedFrame, eventually, TcpProxy, testUrl, unblockedFrame } from '@floodgate/platform/testing';
import type { Redis } from 'ioredis';
import type { LaneResult } from '../stock/stock.store.js';
import { LaneFixture } from '../support/lane-fixture.js';
import { connectRedis } from '../support/private-redis.js';
import { SeckillHarness } from '../support/seckill-harness.js';
import { LaneRegistry } from '../fence/lane-registry.js';
import { RedisClock } from '../fence/redis-clock.js';
import { Reaper } from '../relay/reaper.js';
import { RecordStore } from '../stock/record.store.js';
import { LaneReserver } from './lane-reserver.js';

jest.setTimeout(60_000);

let harness: SeckillHarness;
let proxy: TcpProxy;
let redis: Redis;
let lane: LaneFixture;

beforeAll(async () => {
  proxy = new TcpProxy(new URL(testUrl('TEST_AMQP_URL')));
  redis = await connectRedis(testUrl('TEST_REDIS_URL'));
  harness = await SeckillHarness.start({ redis: testUrl('TEST_REDIS_URL'), amqp: await proxy.start() });
}, 60_000);
afterAll(async () => {
  await harness.close();
  await proxy.stop();
  await redis.quit();
}, 60_000);

beforeEach(async () => {
  proxy.accept();
  proxy.release();
  await eventually(() => expect(harness.get(Publisher).state).toBe('up'));
  lane = new LaneFixture(redis, await harness.arm());
  lane.epoch = 1;
  await eventually(() => expect(harness.get(LaneRegistry).get(lane.saleId, 0)?.open).toBe(true));
});

/** Sends several attempts in one request, as a gateway does, but calls the reserver directly instead of through the broker. */
const reserve = (...attempts: Attempt[]): Promise<LaneResult[]> =>
  harness.get(LaneReserver).reserve({ saleId: lane.saleId, lane: 0, deadlineAtMs: Date.now() + 60_000, attempts });
const words = async (...attempts: Attempt[]): Promise<string[]> => (await reserve(...attempts)).map(({ word }) => word);
const placed = (attempt: Attempt): number =>
  harness.orderRecords.placedRids.filter((rid) => rid === attempt.rid).length;

const placedTotals = (): Set<number | undefined> =>
  new Set(
    harness.orderRecords.placed
      .filter(({ saleId }) => saleId === lane.saleId)
      .flatMap(({ reservations }) => reservations.map(({ maxTotal }) => maxTotal)),
  );

describe('a request with several attempts', () => {
  it('publishes the highest total of each attempt that has one', async () => {
    const maxTotal = Number.MAX_SAFE_INTEGER;
    await reserve(lane.attempt('ada', 'k'), lane.attempt('bob', 'k', [[1, 1]], { maxTotal }));
    await eventually(() => expect([...placedTotals()]).toEqual([undefined, maxTotal]));
  });

  it('gets one result per attempt, in the same order', async () => {
    const attempts = [
      lane.attempt('ada', 'k', [[1, 1]], { ipHash: 'a1' }),
      lane.attempt('bob', 'k', [[9, 1]]),
      lane.attempt('cat', 'k', [[2, 9]]),
    ];
    expect(await harness.reserve(lane.saleId, attempts)).toEqual({
      results: [
        { word: 'reserved', number: 1, reservedAtMs: expect.any(Number) },
        { word: 'item-not-found', itemId: lane.item(9) },
        { word: 'sold-out', itemId: lane.item(2), remaining: 3, mayReturn: false },
      ],
    });
    await eventually(() =>
      expect(harness.orderRecords.placed.at(-1)).toMatchObject({
        saleId: lane.saleId,
        lane: 0,
        epoch: 1,
        reservations: [
          {
            rid: attempts[0]!.rid,
            accountId: 'ada',
            ipHash: 'a1',
            items: [{ itemId: lane.item(1), quantity: 1 }],
            number: 1,
          },
        ],
      }),
    );
    await eventually(async () => expect(await redis.xlen(lane.keys.relay)).toBe(0));
  });

  it('for an unknown lane gets the result `unavailable`', async () => {
    lane = new LaneFixture(redis);
    expect(await words(lane.attempt('ada', 'k'))).toEqual(['unavailable']);
  });
});

describe('before the broker has confirmed', () => {
  it('answers neither reserved nor replayed', async () => {
    const attempt = lane.attempt('ada', 'k');
    const responded: string[] = [];
    proxy.hold();
    const all = [reserve(attempt, attempt), reserve(attempt)].map(async (results) =>
      responded.push(...(await results).map(({ word }) => word)),
    );
    // The broker has both messages, but the proxy delays its confirmations.
    await eventually(() => expect(placed(attempt)).toBe(2));
    expect(responded).toEqual([]);
    proxy.release();
    await Promise.all(all);
    expect([...responded].sort((a, b) => (a < b ? -1 : 1))).toEqual(['replayed', 'replayed', 'reserved']);
    expect(await lane.counts()).toMatchObject({ 1: [4, 1] });
  });

  it('refused attempts get their response at once', async () => {
    proxy.hold();
    expect(await words(lane.attempt('ada', 'k', [[1, 6]]))).toEqual(['sold-out']);
  });
});

describe('if the confirmation of the broker does not arrive', () => {
  it('the outcome is unknown, nothing is undone, and a retry with the same key returns the outcome', async () => {
    const attempt = lane.attempt('ada', 'k');
    proxy.hold();
    expect(await words(attempt, lane.attempt('bob', 'k', [[9, 1]]))).toEqual(['outcome-unknown', 'item-not-found']);
    expect(await lane.counts()).toMatchObject({ 1: [4, 1] });
    proxy.release();
    await eventually(async () => expect(await words(attempt)).toEqual(['replayed']));
    expect(await lane.counts()).toMatchObject({ 1: [4, 1] });
    expect((await reserve(attempt))[0]).toMatchObject({ number: 1 });
  });

  it('because the connection broke, the same holds', async () => {
    const attempt = lane.attempt('ada', 'k');
    proxy.hold();
    const response = words(attempt);
    await eventually(() => expect(placed(attempt)).toBe(1));
    proxy.refuse();
    expect(await response).toEqual(['outcome-unknown']);
    proxy.accept();
    proxy.release();
    await eventually(async () => expect(await words(attempt)).toEqual(['replayed']));
    expect(await lane.counts()).toMatchObject({ 1: [4, 1] });
  });
});

it('the outcome is unknown if the lane was loaded between the reservation and its confirm', async () => {
  const attempt = lane.attempt('ada', 'k');
  proxy.hold();
  const response = words(attempt);
  await eventually(() => expect(placed(attempt)).toBe(1));
  await lane.load();
  await eventually(() => expect(harness.get(LaneRegistry).get(lane.saleId, 0)?.epoch).toBe(2));
  proxy.release();
  expect(await response).toEqual(['outcome-unknown']);
  await eventually(async () => expect(await words(attempt)).toEqual(['replayed']));
  expect(await lane.counts()).toMatchObject({ 1: [4, 1] });
});

it('changes nothing in Redis without a connection to the broker', async () => {
  proxy.refuse();
  await eventually(() => expect(harness.get(Publisher).state).toBe('down'));
  const before = await lane.everything();
  expect(await words(lane.attempt('ada', 'k'))).toEqual(['unavailable']);
  expect(await lane.everything()).toEqual(before);
});

it('changes nothing in Redis while the broker blocks publishers, and sells again afterwards', async () => {
  proxy.say(blockedFrame);
  await eventually(() => expect(harness.get(Publisher).state).toBe('blocked'));
  const before = await lane.everything();
  expect(await words(lane.attempt('ada', 'k'))).toEqual(['unavailable']);
  expect(await lane.everything()).toEqual(before);
  proxy.say(unblockedFrame);
  await eventually(async () => expect(await words(lane.attempt('ada', 'k'))).toEqual(['reserved']));
});

describe('a reservation that was never published', () => {
  it('is published by the relay after two seconds', async () => {
    const attempts = [
      lane.attempt('ada', 'k', [[1, 2]], { ipHash: 'a1', maxTotal: 0 }),
      { ...lane.attempt('bob', 'k'), shopOrderNumber: 'A|1/%' },
    ];
    // Simulates that another process has reserved, but crashed before it published.
    await lane.decide(...attempts);
    await eventually(() =>
      expect(harness.orderRecords.placed.find(({ saleId }) => saleId === lane.saleId)).toMatchObject({
        epoch: 1,
        reservations: [
          {
            rid: attempts[0]!.rid,
            ipHash: 'a1',
            number: 1,
            items: [{ itemId: lane.item(1), quantity: 2 }],
            maxTotal: 0,
          },
          { rid: attempts[1]!.rid, number: 2, shopOrderNumber: 'A|1/%' },
        ],
      }),
    );
    await eventually(async () => expect(await redis.xlen(lane.keys.relay)).toBe(0));
  });

  it('is published by a retry before the retry is answered', async () => {
    const attempt = lane.attempt('ada', 'k', [[1, 1]], { ipHash: 'a1', maxTotal: 250 });
    await lane.reserve(attempt);
    expect(await words({ ...attempt, ipHash: 'b2', maxTotal: 900 })).toEqual(['replayed']);
    await eventually(() =>
      expect(harness.orderRecords.placed.find(({ saleId }) => saleId === lane.saleId)).toMatchObject({
        reservations: [{ rid: attempt.rid, ipHash: 'a1', maxTotal: 250 }],
      }),
    );
  });

  /** Makes reservations that are older than a minute, and whose relay entry is lost. */
  async function lost(...attempts: Attempt[]): Promise<void> {
    await lane.decide(...attempts);
    await redis.del(lane.keys.relay);
    for (const { rid } of attempts) {
      const record = (await redis.hget(lane.keys.resv, rid))!.split('|');
      await redis.hset(lane.keys.resv, rid, record.with(4, String(Date.now() - 61_000)).join('|'));
    }
  }
  async function reap(): Promise<void> {
    const reaper = new Reaper(harness.get(RecordStore), harness.get(Publisher), harness.get(RedisClock));
    const known = harness.get(LaneRegistry).get(lane.saleId, 0)!;
    await reaper.sweep(known);
    await reaper.sweep(known);
  }

  it('and has no relay entry is published by the reaper after a minute, and keeps its units', async () => {
    const old = lane.attempt('ada', 'k', [[1, 1]], { maxTotal: 250 });
    const young = lane.attempt('bob', 'k');
    await lost(old);
    await lane.decide(young);
    await redis.del(lane.keys.relay); // Otherwise the relay would publish it after two seconds.
    await reap();
    // The service's own reaper may find it, too.
    await eventually(() => expect(placed(old)).toBeGreaterThan(0));
    expect(placed(young)).toBe(0);
    expect([...placedTotals()]).toEqual([250]);
    expect(await lane.counts()).toMatchObject({ 1: [3, 2] });
  });

  it('is not published by the reaper if its number is decided', async () => {
    const waiting = lane.attempt('ada', 'k');
    const decided = lane.attempt('bob', 'k');
    await lane.decide(waiting, decided);
    // Noted before they are overdue, because the service's own reaper may look at any moment.
    await lane.stock.noteDecided(lane.keys, { epoch: lane.epoch, numbers: [2] });
    await lost(waiting, decided);
    await reap();
    await eventually(() => expect(placed(waiting)).toBeGreaterThan(0));
    expect(placed(decided)).toBe(0);
  });
});
