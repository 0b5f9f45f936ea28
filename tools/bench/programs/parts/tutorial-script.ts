import { Redis } from 'ioredis';
import { GrabScript } from '../peers/grab-script.js';
import { settings as peer } from '../peers/grab.js';
import { serveMeasurements, settings } from './program.js';

/** Measures the script of the tutorial, with one attempt per call. */
const redis = new Redis(settings.redisUrl);
await redis.set(`${peer.name}:stock:item`, settings.units);
const script = new GrabScript({ enableAutoPipelining: false });
const word = settings.units > 0 ? 'reserved' : 'sold-out';

await serveMeasurements(
  256,
  async (nth) => {
    const result = await script.grab({ userId: `bench-${nth % 4_000}`, requestId: `k${nth}`, itemId: 'item' });
    if (result !== word) throw new Error(`${word} was expected, not ${result}`);
    return 1;
  },
  () => redis.unlink(`${peer.name}:stock:item`, `${peer.name}:buyers:item`),
);
