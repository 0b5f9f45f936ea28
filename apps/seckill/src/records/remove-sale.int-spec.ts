import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import type { Redis } from 'ioredis';
import { eventually, testUrl } from '@floodgate/platform/testing';
import { LaneRegistry } from '../fence/lane-registry.js';
import { LaneFixture } from '../support/lane-fixture.js';
import { connectRedis } from '../support/private-redis.js';
import { SeckillHarness } from '../support/seckill-harness.js';

jest.setTimeout(60_000);

let harness: SeckillHarness;
let redis: Redis;
beforeAll(async () => {
  redis = await connectRedis(testUrl('TEST_REDIS_URL'));
  harness = await SeckillHarness.start({ redis: testUrl('TEST_REDIS_URL') });
}, 60_000);
afterAll(async () => {
  await harness.close();
  await redis.quit();
}, 60_000);

it('after a sale is archived, the process forgets its lanes, deletes its keys, and does not load it again', async () => {
  const lane = new LaneFixture(redis, await harness.arm({}, 2));
  const { saleId } = lane;
  const known = () => harness.get(LaneRegistry).ofSale(saleId).length;
  await eventually(() => expect(harness.get(LaneRegistry).get(saleId, 0)?.open).toBe(true));
  const attempts = [lane.attempt('ada', 'k')];
  const reserve = async () => (await harness.reserve(saleId, attempts)).results;
  expect(await reserve()).toMatchObject([{ word: 'reserved' }]);
  const item = lane.item(1);
  await harness.client.request('load-codes', {
    saleId,
    itemId: item,
    mode: 'anew',
    load: 'a',
    after: 0,
    upTo: 2,
    codeIds: [1, 2],
  });
  const keys = () => redis.keys(`{${saleId}:*`);
  expect((await keys()).length).toBeGreaterThan(8);

  const loads = harness.orderRecords.lanes.map(({ loadedEpoch: _loadedEpoch, ...load }) => load);
  harness.orderRecords.lanes = [];
  await eventually(() => expect(known()).toBe(0), 20_000);
  const remove = () => harness.client.request('remove-sale', { saleId, lanes: 2, voucherIds: [item] });
  expect(await remove()).toEqual({ ok: true, value: null });
  expect(await keys()).toEqual([]);
  expect(await remove()).toEqual({ ok: true, value: null });

  // Simulates a `load-lanes` message that was delayed. The next sale is loaded after it, so the delayed message has been processed by then.
  await harness.publisher.publish('load-lanes', { reason: 'rebuild', lanes: loads });
  await harness.arm();
  expect(await reserve()).toMatchObject([{ word: 'unavailable' }]);
  expect([known(), await keys(), harness.orderRecords.rebuilds]).toEqual([0, [], []]);
});
