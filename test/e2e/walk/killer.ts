import { setTimeout as pause } from 'node:timers/promises';
import { Chance } from '../../../tools/scenario/src/plan/random.js';
import type { Platform } from '../../support/platform.js';
import { exchange } from './caller.js';
import { awaited, until } from './waiting.js';

/** The time between the recovery from one kill and the next kill. */
const restMs = [3_000, 15_000] as const;
const recoveryMs = 240_000;

/** Kills a service or the platform's own broker now and then, until `stop` is aborted. The supervisor starts them again. */
export async function killAtRandom(
  platform: Platform,
  seed: number,
  stop: AbortSignal,
  note: (line: string) => void,
): Promise<void> {
  const chance = new Chance(seed);
  for (let kills = 0; ; kills++) {
    await pause(chance.between(`rest ${kills}`, restMs), undefined, { signal: stop }).catch(() => undefined);
    if (stop.aborted) return;
    const all = processesOf(platform);
    // Each round kills every process once, in another sequence.
    const rankOf = ({ name }: { name: string }): number => chance.of(`${Math.floor(kills / all.length)} ${name}`);
    const { name, pid } = all.toSorted((a, b) => rankOf(a) - rankOf(b))[kills % all.length]!;
    process.kill(pid, 'SIGKILL');
    note(`killed ${name}`);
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

const processesOf = ({ run }: Platform) => [...run.services, { name: 'the broker', pid: run.rabbitmq.pid ?? 0 }];
