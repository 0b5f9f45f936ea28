import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { pseudonymOf, type Attempt, type AttemptResult } from '@floodgate/contracts';
import { eventually, testUrl } from '@floodgate/platform/testing';
import type { Redis } from 'ioredis';
import { LaneFixture } from '../support/lane-fixture.js';
import { connectRedis } from '../support/private-redis.js';
import { SeckillHarness } from '../support/seckill-harness.js';
import { ClaimStore } from '../waiting-line/claims/claim.store.js';
import { lineKeysOf } from '../waiting-line/line-keys.js';

const hourMs = 3_600_000;
let harness: SeckillHarness;
let redis: Redis;
let claims: ClaimStore;
let saleId: string;
/** Two lanes, each with five units of item 1 and three of item 2. A person may have three units. */
let lanes: LaneFixture[];

beforeAll(async () => {
  redis = await connectRedis(testUrl('TEST_REDIS_URL'));
  claims = new ClaimStore(redis);
  harness = await SeckillHarness.start({ redis: testUrl('TEST_REDIS_URL') });
  await harness.run({ redis: testUrl('TEST_REDIS_URL') });
});
afterAll(async () => {
  await harness.close();
  await redis.quit();
});
beforeEach(async () => {
  harness.orderRecords.recordsTransfers = true;
  saleId = await harness.arm({ perAccount: 3 }, 2);
  lanes = [0, 1].map((lane) => new LaneFixture(redis, saleId, lane));
  const times = { drawAtMs: 1, opensAtMs: Date.now() - hourMs, closesAtMs: Date.now() + hourMs };
  const accounts = [1, 2, 3].map((number) => ({ pseudonym: pseudonymFor(number), drawn: 0 }));
  await harness.client.request('join-line', { saleId, ...times, joined: 0, last: 0, accounts });
  await untilCalled();
  // The three numbers have an hour to come, so no test depends on the speed of the machine.
  await claims.settle(saleId, { recalls: [1, 2].map((item) => [lanes[0]!.item(item), Date.now() + hourMs]) });
});

const pseudonymFor = (number: number): string => pseudonymOf('ab'.repeat(16), `buyer-${number}`);
const untilCalled = () =>
  eventually(async () => expect(await redis.hget(lineKeysOf(saleId).line, 'calledTo')).toBe('3'));
const laneOf = (number: number): LaneFixture => lanes[number % 2]!;

function attemptOf(number: number, items: [number, number][], key = 'k', hasReserved = false): Attempt {
  const place = { pseudonym: pseudonymFor(number), number, joinedAtMs: 0, hasReserved };
  return laneOf(number).attempt(`buyer-${number}`, key, items, { place });
}

/** Repeats the attempt as a buyer would, while a lane is being opened or units are between the lanes. */
const resultOf = (attempt: Attempt): Promise<AttemptResult> =>
  eventually(async () => {
    const batch = {
      saleId,
      lane: laneOf(attempt.place!.number).lane,
      deadlineAtMs: Date.now() + 10_000,
      attempts: [attempt],
    };
    const [result] = (await harness.client.request('reserve', batch, { timeoutMs: 15_000 })).results;
    expect(['overloaded', 'unavailable']).not.toContain(result!.word);
    return result!;
  });
const wordOf = async (...given: Parameters<typeof attemptOf>): Promise<string> =>
  (await resultOf(attemptOf(...given))).word;

describe('in a sale with a line, on two lanes and two processes', () => {
  it('a number waits while lower ones could take its units, and gets what they leave', async () => {
    expect(await wordOf(3, [[2, 1]])).toBe('waits');
    expect(await wordOf(2, [[2, 3]])).toBe('reserved');
    expect(await wordOf(3, [[2, 1]])).toBe('waits');
    expect(await wordOf(1, [[2, 2]])).toBe('reserved');
    expect(await resultOf(attemptOf(3, [[2, 2]]))).toMatchObject({ word: 'sold-out', remaining: 1, mayReturn: true });
    expect(await wordOf(3, [[2, 1]])).toBe('reserved');
    expect(await claims.lastPlaces(saleId)).toEqual([[lanes[0]!.item(2), 3]]);
    expect((await claims.recalls(saleId)).get(lanes[0]!.item(2))).toBeDefined();
  });

  it('the last number does not wait for an item that has enough units for all, unless its basket has a scarce one too', async () => {
    expect(
      await wordOf(3, [
        [1, 1],
        [2, 1],
      ]),
    ).toBe('waits');
    expect(await wordOf(3, [[1, 3]])).toBe('reserved');
  });

  it('an attempt that would wait is refused at once if it is over a limit', async () => {
    expect(await wordOf(3, [[2, 4]])).toBe('limit-reached');
  });

  it('a place is used once: a further attempt comes last, but a replay is answered', async () => {
    expect(await wordOf(1, [[2, 1]])).toBe('reserved');
    expect(await wordOf(1, [[2, 1]], 'again')).toBe('waits');
    expect(await wordOf(1, [[2, 1]])).toBe('replayed');
  });

  it('a reservation that Postgres refuses for its price does not use the place', async () => {
    const attempt = attemptOf(1, [[2, 1]]);
    const { number, reservedAtMs } = await resultOf(attempt);
    const row = {
      rid: attempt.rid,
      accountId: attempt.accountId,
      ipHash: '',
      number: number!,
      reservedAtMs: reservedAtMs!,
    };
    const refused = {
      items: [{ itemId: lanes[0]!.item(2), quantity: 1 }],
      version: 1,
      holds: false,
      settled: true,
      priceChanged: true,
    };
    await harness.publisher.publish('sync-stock', { saleId, lane: 1, rows: [{ ...row, ...refused }] });
    await eventually(async () => expect(await wordOf(1, [[2, 1]], 'confirmed', true)).toBe('reserved'));
  });

  it('a buyer whose total the gateway refuses keeps a claim while in time, to confirm the new price', async () => {
    const refused = { ...attemptOf(1, [[2, 3]]), gate: 'rate-limited-sale' } as const;
    const claimed = async (): Promise<number[]> => {
      expect((await resultOf(refused)).word).toBe('gated');
      return (await claims.claim(saleId, [], Date.now()))!.all.map(({ number }) => number);
    };
    expect(await claimed()).toEqual([1]);
    await claims.settle(saleId, { recalls: [[lanes[0]!.item(2), 1]] });
    await eventually(async () => expect(await claimed()).toEqual([]));
  });

  it('a place stays used after Redis has lost the line', async () => {
    expect(await wordOf(1, [[2, 1]])).toBe('reserved');
    await redis.del(...Object.values(lineKeysOf(saleId)));
    await untilCalled();
    await claims.settle(saleId, { recalls: [[lanes[0]!.item(2), Date.now() + hourMs]] });
    expect(await wordOf(1, [[2, 1]], 'again', true)).toBe('waits');
    expect(await wordOf(2, [[2, 3]])).toBe('reserved');
  });
});
