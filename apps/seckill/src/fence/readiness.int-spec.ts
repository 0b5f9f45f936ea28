import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { Readiness } from '@floodgate/platform';
import { eventually, testUrl } from '@floodgate/platform/testing';
import { laneLoad, newSaleId } from '../support/lane-fixture.js';
import { SeckillHarness } from '../support/seckill-harness.js';
import { Fence } from './fence.js';
import { LaneList } from './lane-list.js';
import { LaneRegistry } from './lane-registry.js';
import { LaneWatch } from './lane-watch.js';

jest.setTimeout(60_000);

const urls = { redis: testUrl('TEST_REDIS_URL') };
/** The instance that starts while the first one is already selling. */
const added = 1;
let harness: SeckillHarness;

beforeEach(async () => void (harness = await SeckillHarness.start(urls)));
afterEach(async () => {
  jest.restoreAllMocks();
  await harness.close();
});

const failing = (): Promise<string[]> => harness.get(Readiness, added).failing();
const untilReady = (): Promise<void> => eventually(async () => expect(await failing()).toEqual([]));
const isOpen = (saleId: string): boolean | undefined => harness.get(LaneRegistry, added).get(saleId, 0)?.open;

it('a new instance is ready only once it has opened its lanes', async () => {
  const saleId = await harness.arm();
  const heldRounds = jest.spyOn(LaneWatch.prototype, 'round').mockResolvedValue();
  await harness.run(urls);
  await harness.get(LaneList, added).request();
  expect(isOpen(saleId)).toBe(false);
  expect(await failing()).toContain('lanes');

  heldRounds.mockRestore();
  await untilReady();
  expect(isOpen(saleId)).toBe(true);
});

it('a lane that stays closed does not keep a new instance unready', async () => {
  const neverLoaded = newSaleId();
  harness.orderRecords.lanes.push({ ...laneLoad(neverLoaded), loadedEpoch: 0 });
  await harness.run(urls);
  await untilReady();
  expect(isOpen(neverLoaded)).toBe(false);
});

it('an instance stays ready when its lanes close', async () => {
  const saleId = await harness.arm();
  await harness.run(urls);
  await untilReady();
  jest.spyOn(LaneWatch.prototype, 'round').mockResolvedValue();
  harness.get(Fence, added).suspect('redis-silent');
  expect([isOpen(saleId), await failing()]).toEqual([false, []]);
});
