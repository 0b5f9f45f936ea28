import { setTimeout as pause } from 'node:timers/promises';
import { Chance } from '../../../tools/scenario/src/plan/random.js';
import type { Platform } from '../../support/platform.js';
import { exchange } from './caller.js';
import { awaited, until } from './waiting.js';

/** The time between the recovery from one kill and the next kill. */
const restMs = [3_000, 15_000] as const;
const recoveryMs = 240_000;

interface KillPlan {
  readonly victims?: readonly string[];
  /** Whether the walks have come far enough for another kill. Without it, a slow machine gets more kills, which slow it further. */
  readonly isDue?: (kills: number) => boolean;
}

/** Kills one of the platform's own processes now and then, until `stop` is aborted. The supervisor starts it again. */
export async function killAtRandom(
  platform: Platform,
  seed: number,
  stop: AbortSignal,
  note: (line: string) => void,
  { victims = [...platform.run.services.map(({ name }) => name), 'the broker'], isDue }: KillPlan = {},
): Promise<void> {
  const chance = new Chance(seed);
  for (let kills = 0; ; kills++) {
    if (isDue)
      await until(Infinity, async () => awaited(stop.aborted || isDue(kills), 'the walks go on', `${kills} kills`));
    else await pause(chance.between(`rest ${kills}`, restMs), undefined, { signal: stop }).catch(() => undefined);
    if (stop.aborted) return;
    // Each round goes through all victims, in another sequence.
    const rankOf = (at: number): number => chance.of(`${Math.floor(kills / victims.length)} ${at}`);
    const name = victims[[...victims.keys()].toSorted((a, b) => rankOf(a) - rankOf(b))[kills % victims.length]!];
    const { pid } = processesOf(platform).find((one) => one.name === name)!;
    process.kill(pid, 'SIGKILL');
    note(`killed ${name} at ${new Date().toISOString()}`);
    await until(recoveryMs, async () => {
      const rule = 'the platform recovers from a kill';
      awaited(
        processesOf(platform).every((one) => one.pid !== pid && one.pid > 0),
        rule,
        `${name} is not started again`,
      );
      for (const service of platform.run.services)
        awaited(
          (await exchange(`${service.internalUrl}/readyz`, {})).status === 200,
          rule,
          `${service.name} is not ready`,
        );
    });
  }
}

const processesOf = ({ run }: Platform) => [
  ...run.services,
  { name: 'Redis', pid: run.redis.pid },
  { name: 'the broker', pid: run.rabbitmq.pid ?? 0 },
];
