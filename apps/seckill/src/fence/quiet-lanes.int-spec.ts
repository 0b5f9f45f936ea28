import { eventually, neverStopping } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import type { Redis } from 'ioredis';
import { ReservationRelay } from '../relay/reservation-relay.js';
import { RelayStore } from '../stock/relay.store.js';
import { StockUpdateStore } from '../stock/stock-update.store.js';
import { PrivateRedis } from '../support/private-redis.js';
import { SeckillHarness } from '../support/seckill-harness.js';
import { Fence } from './fence.js';
import { LaneRegistry, type Lane } from './lane-registry.js';

jest.setTimeout(60_000);

let server: PrivateRedis;
let redis: Redis;
let harness: SeckillHarness;
let lanes: Lane[];

beforeAll(async () => {
  server = await PrivateRedis.start('--appendonly', 'yes');
  redis = await server.connect();
  harness = await SeckillHarness.start({ redis: server.url });
  for (let count = 0; count < 10; count++) await harness.arm();
  lanes = harness.get(LaneRegistry).all();
  await eventually(() => expect(lanes.filter(({ open }) => open)).toHaveLength(10));
}, 60_000);
afterEach(() => void jest.restoreAllMocks());
afterAll(async () => {
  await harness.close();
  redis.disconnect();
  await server.stop();
}, 60_000);

async function round(): Promise<void> {
  await harness.get(Fence).check(lanes);
  await harness.get(ReservationRelay).run(neverStopping);
}

it('reads no lane while nothing is written to Redis, but keeps their time current', async () => {
  await round();
  const reads = [jest.spyOn(harness.get(StockUpdateStore), 'read'), jest.spyOn(harness.get(RelayStore), 'unconfirmed')];
  const beforeMs = lanes[0]!.view!.nowMs;
  for (let count = 0; count < 100; count++) await round();
  // When a new minute begins, the test and the service's own jobs may each read the lanes once.
  for (const { mock } of reads) expect(mock.calls.length).toBeLessThanOrEqual(3 * lanes.length);
  expect(lanes[0]!.view!.nowMs).toBeGreaterThan(beforeMs);
});

it('sees at once what another process has written, even if Redis has made a snapshot since', async () => {
  const lane = lanes[0]!;
  for (const state of ['PAUSED', 'ARMED']) {
    await redis.hset(lane.keys.sale, 'state', state);
    await redis.save();
    await round();
    expect(lane.view).toMatchObject({ state });
  }
});

it('finds a relay entry that a crashed process has left in a quiet lane', async () => {
  const { keys } = lanes[1]!;
  await round();
  await redis.xadd(keys.relay, '1-1', 'rids', 'decided-long-ago');
  await round();
  expect(await redis.xlen(keys.relay)).toBe(0);
});

it('returns only the sales whose stock has changed since a given time', async () => {
  const { keys, saleId, view } = lanes[2]!;
  const saleIds = lanes.map((lane) => lane.saleId);
  // Otherwise the routine reread of an old stock would count as a change.
  await harness.get(Fence).check(lanes, { whole: true });
  const changedSinceMs = Math.max(...lanes.map(({ changedAtMs }) => changedAtMs)) + 1;
  await eventually(async () => expect(await harness.get(StockUpdateStore).nowMs()).toBeGreaterThan(changedSinceMs));
  await redis.multi().hset(keys.stock, view!.items[0]!.itemId, 0).hincrby(keys.sale, 'stockChanges', 1).exec();
  const changed = await harness.client.request('get-board', { saleIds, changedSinceMs });
  expect(changed.lanes.map((lane) => lane.saleId)).toEqual([saleId]);
});

it('closes a quiet lane that Redis has lost', async () => {
  await round();
  await redis.del(lanes[3]!.keys.sale);
  await harness.get(Fence).check(lanes);
  expect(lanes.filter(({ open }) => !open)).toEqual([lanes[3]]);
});

it('notices at once that Redis has evicted a quiet lane', async () => {
  const lane = lanes[4]!;
  await redis.config('SET', 'maxmemory-policy', 'volatile-random');
  await redis.expire(lane.keys.sale, 3_600);
  await round();
  expect(lane.open).toBe(true);
  await redis.pipeline().config('SET', 'maxmemory', '1').ping().config('SET', 'maxmemory', '0').exec();
  await harness.get(Fence).check(lanes);
  expect(lane.open).toBe(false);
});

it('reads the lanes again after a failover that has left the connection open', async () => {
  await round();
  await redis.pipeline().replicaof('127.0.0.1', server.port).replicaof('NO', 'ONE').exec();
  const read = jest.spyOn(harness.get(StockUpdateStore), 'read');
  await harness.get(Fence).check(lanes);
  expect(read.mock.calls.map(([keys]) => keys)).toContain(lanes[5]!.keys);
});
