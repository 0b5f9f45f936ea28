import type { Redis } from 'ioredis';
import { Crowd } from './crowd.js';
import { violationsOf } from './judge.js';
import { randomFrom, type Plan } from './plan.js';
import { SimulatedPlatform } from './simulated-platform.js';
import { VirtualTime } from './virtual-time.js';

export interface Simulated {
  violations: string[];
  reservations: number;
  /** When each size had run out once. Infinity if one has not. */
  soldOutAfterMs: number;
  heldMaxMs: number;
}

/** Plays one sale on a virtual clock. */
export async function simulate(redis: Redis, plan: Plan): Promise<Simulated> {
  const random = randomFrom(-plan.seed);
  // The client spreads its polls at random. A spy would also keep each of its calls.
  const replaced = Object.getOwnPropertyDescriptor(Math, 'random')!;
  Math.random = random;
  const time = new VirtualTime(Date.now());
  const opensAtMs = time.now() + 1_000;
  const platform = new SimulatedPlatform(redis, plan, time, random, opensAtMs);
  try {
    const crowd = new Crowd(plan, platform, time, random);
    const visit = await crowd.join();
    await platform.start();
    visit();
    planEvents(plan, platform, time);
    await time.run(opensAtMs + plan.lastsMs);
    const { rounds } = platform.lanes;
    return {
      violations: violationsOf(crowd.buyers, platform),
      reservations: rounds.reduce((sum, { wins }) => sum + wins.length, 0),
      soldOutAfterMs: Math.max(...rounds.filter(({ isFirst }) => isFirst).map(({ untilMs }) => untilMs - opensAtMs)),
      heldMaxMs: platform.heldMaxMs,
    };
  } finally {
    Object.defineProperty(Math, 'random', replaced);
    await platform.forget();
  }
}

function planEvents({ wave, pause, redisLostAtMs }: Plan, platform: SimulatedPlatform, time: VirtualTime): void {
  const { lanes, opensAtMs } = platform;
  const at = (afterMs: number, happen: () => unknown): void => void time.until(opensAtMs + afterMs).then(happen);
  if (wave) for (const itemId of lanes.available.keys()) at(wave.atMs, () => lanes.add(itemId, wave.units));
  if (pause) at(pause.atMs, () => platform.pause(pause.ms));
  if (redisLostAtMs !== null) at(redisLostAtMs, () => platform.loseRedis());
}
