import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Redis } from 'ioredis';
import { PrivateRedis } from '../../../apps/seckill/src/support/private-redis.js';
import { planOf, type Plan } from './simulation/plan.js';
import { simulate } from './simulation/simulate.js';

/** `LINE_SEEDS=1-1000` runs other seeds, and prints each sale's figures. */
const [from = 1, to = from] = (process.env['LINE_SEEDS'] ?? '1-12').split('-').map(Number);
const seeds = Array.from({ length: to - from + 1 }, (_, at) => from + at);

let server: PrivateRedis;
let redis: Redis;
beforeAll(async () => {
  server = await PrivateRedis.start();
  redis = await server.connect();
});
afterAll(async () => {
  redis.disconnect();
  await server.stop();
});

const calm = (changes: Partial<Plan>): Plan => ({
  ...planOf(1),
  late: 0,
  unpaid: 0,
  repriced: 0,
  limit: 1,
  gateways: 2,
  wave: null,
  pause: null,
  redisLostAtMs: null,
  ...changes,
});

describe('a place in the line decides who gets a unit', () => {
  it.each(seeds)('in the simulated sale %i', async (seed) => {
    const plan = planOf(seed);
    const { violations, reservations, soldOutAfterMs } = await simulate(redis, plan);
    const soldOut =
      soldOutAfterMs < Infinity ? `sold out after ${(soldOutAfterMs / 1_000).toFixed(1)} s` : 'a size is left';
    if (process.env['LINE_SEEDS'])
      process.stdout.write(`sale ${seed}: ${plan.buyers} buyers, ${reservations} reservations, ${soldOut}\n`);
    expect(violations).toEqual([]);
    expect(reservations).toBeGreaterThan(0);
  });
});

it('100 units in eight sizes sell out within 30 s, although a third of 2,000 buyers have left', async () => {
  const sizes = [2, 5, 12, 25, 28, 18, 8, 2].map((demand, at) => ({ demand, units: 12 + (at % 2) }));
  const { violations, soldOutAfterMs } = await simulate(
    redis,
    calm({ buyers: 2_000, bots: 20, gone: 1 / 3, sizes, lastsMs: 30_000 }),
  );
  expect(violations).toEqual([]);
  expect(soldOutAfterMs).toBeLessThan(30_000);
});

it('no attempt waits for an item that has enough units', async () => {
  const plan = calm({
    buyers: 500,
    bots: 0,
    gone: 0.5,
    late: 0.2,
    sizes: [{ units: 1_000, demand: 1 }],
    lastsMs: 45_000,
  });
  const { heldMaxMs, reservations } = await simulate(redis, plan);
  expect(heldMaxMs).toBe(0);
  expect(reservations).toBeGreaterThan(200);
});
