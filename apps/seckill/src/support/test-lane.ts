import { afterAll, beforeAll, beforeEach } from '@jest/globals';
import { testUrl } from '@floodgate/platform/testing';
import type { Redis } from 'ioredis';
import { LaneFixture } from './lane-fixture.js';
import { connectRedis } from './private-redis.js';

/** A connection to the shared Redis, for the test file that imports this module. */
export let redis: Redis;
/** A lane of a new sale. Each test gets its own, which is not loaded yet. */
export let lane: LaneFixture;

beforeAll(async () => {
  redis = await connectRedis(testUrl('TEST_REDIS_URL'));
});
beforeEach(() => {
  lane = new LaneFixture(redis);
});
afterAll(async () => {
  await redis.quit();
});
