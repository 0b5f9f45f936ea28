import { once } from 'node:events';
import { createRedis } from '@floodgate/platform';
import { LaneFixture } from '../../../../apps/seckill/src/support/lane.fixture.js';
import { serveMeasurements, settings } from './program.js';

/** Measures seckill's reserve script with `vector` attempts per call. */
const redis = createRedis(settings.redisUrl, { name: 'bench' });
await once(redis, 'ready');
const lane = new LaneFixture(redis);
const { vector, units } = settings;
await lane.load({ items: [{ itemId: lane.item(1), allotment: units, perAccount: 1_000_000 }] });

const word = units > 0 ? 'reserved' : 'sold-out';
const buyers = 4_000;
const attempts = Array.from({ length: buyers }, (_, nth) => lane.attempt(`bench-${nth}`, 'k'));

// 256 single calls in parallel, like 256 buyers; or two vectors, like a gateway.
await serveMeasurements(
  vector === 1 ? 256 : 2,
  async (call) => {
    const asked = Array.from({ length: vector }, (_, index) => {
      const nth = call * vector + index;
      return { ...attempts[nth % buyers]!, rid: `${lane.saleId}.${String(nth).padStart(22, '0')}` };
    });
    const words = await lane.words(...asked);
    if (words.some((one) => one !== word))
      throw new Error(`${word} was expected, not ${words.find((one) => one !== word)}`);
    return words.length;
  },
  () => redis.unlink(...Object.values(lane.keys)),
);
