import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { eventually } from '@floodgate/platform/testing';
import { Redis } from 'ioredis';
import { LaneFixture } from '../support/lane-fixture.js';
import { PrivateRedis } from '../support/private-redis.js';
import { SeckillHarness } from '../support/seckill-harness.js';

let servers: PrivateRedis[];
/** Plain connections, because ours leave a server that has become a replica. */
let old: Redis;
let successor: Redis;
let harness: SeckillHarness;

beforeAll(async () => {
  const start = () => PrivateRedis.start('--appendonly', 'yes', '--repl-diskless-sync-delay', '0');
  servers = [await start(), await start()];
  [old, successor] = [new Redis(servers[0]!.url), new Redis(servers[1]!.url)];
  harness = await SeckillHarness.start({ redis: servers[0]!.url });
}, 60_000);
afterAll(async () => {
  await harness.close();
  for (const redis of [old, successor]) redis.disconnect();
  await Promise.all(servers.map((server) => server.stop()));
}, 60_000);

async function replicate(replica: Redis, primary: Redis): Promise<void> {
  await replica.replicaof('127.0.0.1', primary.options.port!);
  await eventually(async () => expect(await replica.info('replication')).toContain('master_link_status:up'));
}

it('does not deny a reservation that a demoted server has lost by copying its lagging successor', async () => {
  const lane = new LaneFixture(old, await harness.arm());
  const attempt = lane.attempt('ada', 'k');
  const find = () => harness.client.request('find-reservation', { rid: attempt.rid });
  await eventually(async () => expect(await find()).toEqual({ found: null, sure: true }));
  await replicate(successor, old);
  await successor.replicaof('NO', 'ONE');
  expect((await harness.reserve(lane.saleId, [attempt])).results).toMatchObject([{ word: 'reserved' }]);

  await replicate(old, successor);
  expect(await find()).toEqual({ found: null, sure: false });
}, 60_000);
