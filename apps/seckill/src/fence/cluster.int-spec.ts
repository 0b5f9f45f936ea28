import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { accept, queues, type Attempt, type SyncRow } from '@floodgate/contracts';
import { createRedisCluster } from '@floodgate/platform';
import { AppProcess, eventually, retryDelaysMs, testUrl } from '@floodgate/platform/testing';
import type { Cluster, Redis } from 'ioredis';
import { RedisServers } from '../stock/redis-servers.js';
import { LaneFixture } from '../support/lane-fixture.js';
import { PrivateCluster } from '../support/private-cluster.js';
import type { PrivateRedis } from '../support/private-redis.js';
import { SeckillHarness } from '../support/seckill-harness.js';

jest.setTimeout(120_000);

let cluster: PrivateCluster;
let redis: Cluster;
let servers: RedisServers;
let harness: SeckillHarness;

beforeAll(async () => {
  cluster = await PrivateCluster.start();
  redis = createRedisCluster(cluster.url, { name: 'test' });
  await eventually(() => expect(redis.status).toBe('ready'));
  servers = new RedisServers(redis as unknown as Redis);
  harness = await SeckillHarness.start({ redis: cluster.url, isCluster: true });
}, 90_000);
afterAll(async () => {
  await harness.close();
  redis.disconnect();
  await cluster.stop();
}, 60_000);

const portOf = (lane: LaneFixture): number => Number(servers.of(lane.keys.sale)?.options.port);
const request = async (lane: LaneFixture, ...attempts: Attempt[]): Promise<string[]> => {
  const { results } = await harness.reserve(lane.saleId, attempts);
  return results.map(({ word }) => word);
};
const selling = (lane: LaneFixture, epoch: number): Promise<void> =>
  eventually(() => {
    expect(
      harness.stockUpdates.flatMap(({ lanes }) => lanes).findLast(({ saleId }) => saleId === lane.saleId),
    ).toMatchObject({ selling: true, epoch });
  }, 60_000);

/** Waits until the test's own Redis client knows that the lane has moved to this server. */
const isServedBy = (lane: LaneFixture, { port }: PrivateRedis): Promise<void> =>
  eventually(async () => {
    await redis.exists(lane.keys.sale);
    expect(portOf(lane)).toBe(port);
  });

/** Arms sales until each server of the cluster has one. */
async function saleOnEach(): Promise<LaneFixture[]> {
  const lanes = new Map<number, LaneFixture>();
  while (lanes.size < 3) {
    const lane = new LaneFixture(redis as unknown as Redis, await harness.arm());
    await selling(lane, 1);
    lanes.set(portOf(lane), lane);
  }
  return [...lanes.values()];
}

/**
 * Checks that while one master is down, a sale on another server sells, and its `sync-stock` messages do not wait for those of the lost
 * server.
 */
async function otherServersWork(affected: LaneFixture, undelivered: SyncRow, other: LaneFixture): Promise<void> {
  await eventually(async () =>
    expect(await cluster.at(portOf(other)).request((one) => one.cluster('INFO'))).toMatch(/cluster_slots_fail:[1-9]/),
  );
  const publish = ({ saleId }: LaneFixture, row: SyncRow): Promise<void> =>
    harness.publisher.publish('sync-stock', { saleId, lane: 0, rows: [row] });
  for (let times = 0; times < queues['seckill.sync-stock'].prefetch * 2; times++) await publish(affected, undelivered);
  await publish(other, other.row(other.attempt('ada', 'k'), 1, 'closed', { number: 1 }));
  await eventually(async () => expect((await other.counts())[1]).toEqual([5, 0]));
  await eventually(async () => expect(await request(other, other.attempt('eve', 'k'))).toEqual(['reserved']));
}

const replicaOf = async (master: PrivateRedis): Promise<PrivateRedis> =>
  cluster.at(Number((await master.request((one) => one.info('replication'))).match(/^slave0:.*port=(\d+)/m)![1]));

it('a service connects to a cluster with TLS by the names of its nodes', async () => {
  const start = AppProcess.start('seckill', {
    AMQP_URL: testUrl('TEST_AMQP_URL'),
    NAMESPACE: harness.namespace,
    RETRY_DELAYS_MS: retryDelaysMs.join(','),
    REDIS_URL: cluster.tlsUrl,
    REDIS_CLUSTER: 'true',
    NODE_EXTRA_CA_CERTS: cluster.certificateFile,
  });
  await expect(start).resolves.toBeInstanceOf(AppProcess);
  await (await start).stop();
});

it('buyers of sales on every server solve challenges, and their orders get codes', async () => {
  for (const { saleId } of await saleOnEach()) {
    const itemId = `${saleId}-1`;
    const codes = { saleId, itemId, mode: 'append' as const, load: '', after: 0, upTo: 3, codeIds: [1, 2, 3] };
    expect(await harness.client.request('load-codes', codes)).toEqual(accept('loaded'));
    expect(
      await harness.client.request('issue-codes', { saleId, orders: [{ rid: 'a', items: [{ itemId, quantity: 2 }] }] }),
    ).toEqual(accept([{ rid: 'a', word: 'issued', items: [{ itemId, codeIds: [1, 2] }] }]));
    const orders = [{ rid: 'a', what: 'return' as const, itemIds: [itemId] }];
    expect(await harness.client.request('settle-codes', { saleId, orders })).toEqual(accept('settled'));

    const challenges = [{ saleId, id: 'ab'.repeat(16), expiresMs: Date.now() + 60_000 }];
    const use = () => harness.client.request('use-challenges', { challenges });
    expect([await use(), await use()]).toEqual([accept({ fresh: [true] }), accept({ fresh: [false] })]);
  }
});

it('a lane moves to a replica, then only the replica sells from it, and the lanes on other servers are not loaded again', async () => {
  const [moved, ...others] = (await saleOnEach()) as [LaneFixture, ...LaneFixture[]];
  const attempt = moved.attempt('ada', 'k');
  expect(await request(moved, attempt)).toEqual(['reserved']);
  harness.orderRecords.rows = [moved.row(attempt, 1, 'open', { number: 1 })];
  const master = cluster.at(portOf(moved));
  const replica = await replicaOf(master);
  await replica.request((one) => one.cluster('FAILOVER'));
  await selling(moved, 2);
  await isServedBy(moved, replica);
  expect(await request(moved, attempt)).toEqual(['replayed']);
  const former = await master.connect();
  expect((await new LaneFixture(former, moved.saleId).reserve(moved.attempt('bob', 'k'))).word).toBe('moved');
  former.disconnect();
  for (const lane of others)
    expect(
      harness.orderRecords.loaded.filter(({ saleId }) => saleId === lane.saleId).map(({ epoch }) => epoch),
    ).toEqual([1]);
});

it('a cluster sells, and a replica that takes over sells only after a load from Postgres', async () => {
  const [affected, ...others] = (await saleOnEach()) as [LaneFixture, ...LaneFixture[]];
  const known = affected.attempt('ada', 'k', [[1, 2]]);
  const lost = affected.attempt('bob', 'k');
  for (const lane of others) expect(await request(lane, lane.attempt('ada', 'k'))).toEqual(['reserved']);
  expect(await request(affected, known)).toEqual(['reserved']);
  const master = cluster.at(portOf(affected));
  const replica = await replicaOf(master);
  // The master accepts this reservation, but the stopped replica does not receive it.
  replica.signal('SIGSTOP');
  expect(await request(affected, lost)).toEqual(['reserved']);
  harness.orderRecords.rows = [
    affected.row(known, 1, 'open', { number: 1 }),
    affected.row(lost, 1, 'open', { number: 2 }),
  ];
  await master.kill();
  await otherServersWork(affected, harness.orderRecords.rows[0]!, others[0]!);
  replica.signal('SIGCONT');
  await selling(affected, 2);
  await isServedBy(affected, replica);
  expect(await request(affected, known, lost, affected.attempt('cat', 'k'))).toEqual([
    'replayed',
    'replayed',
    'reserved',
  ]);
  expect(await affected.counts()).toEqual({ 1: [1, 4], 2: [3, 0] });
  // The other servers had no fault, so their sales were not loaded again.
  for (const lane of others) {
    expect(
      harness.orderRecords.loaded.filter(({ saleId }) => saleId === lane.saleId).map(({ epoch }) => epoch),
    ).toEqual([1]);
    await eventually(async () => expect(await request(lane, lane.attempt('bob', 'k'))).toEqual(['reserved']));
  }
});
