import type { CrashPoint } from '@floodgate/platform';

import type { AppName } from '@floodgate/local-platform/supervisor/services.js';
import type { Arena } from './arena.js';
import { causes } from './causes.js';
import { crashCaseOf, type CrashCase } from './crash-cases.js';
import { startsWithinMs } from './crashes.js';
import { eventually } from '@floodgate/local-platform/support/eventually.js';
import type { FaultName } from './faults.js';
import type { Step } from './schedule.js';

/** How long to wait until a process reaches the crash point. The rarest case needs a late payment. */
const hitWithinMs = 90_000;
const pollMs = 20;
/** The reaper publishes a reservation again if Postgres has not recorded it for a minute. */
const unrecordedMs = 61_000;

/** Actions on the run's sales and messages that some crash points need. */
export interface Staging {
  /** When the broker last lost messages, epoch; null: never. */
  readonly messagesLostAtMs: number | null;
  /** @throws if the queue was empty */
  loseMessages(): Promise<void>;
  withdrawSale(): Promise<void>;
}

/** Makes a process die at a crash point, and waits until its replacement is ready. Resolves to false if it did not die there. */
export async function crash(arena: Arena, staging: Staging, step: Step): Promise<boolean> {
  const point = step.point!;
  const target = step.target!;
  const before = arena.crashes.hits(point);
  const hit = (): boolean => arena.crashes.hits(point) > before;
  const arm = (quietMs?: number): Promise<void> => arena.crashes.arm(target, point, step.nth, quietMs);
  await crashCases[crashCaseOf(point)](arena, { arm, hit, step, staging });
  await arena.pauses.poll(hit, Boolean, { everyMs: pollMs, withinMs: hitWithinMs });
  await back(arena, target);
  return hit();
}

interface Preparation {
  readonly arm: (quietMs?: number) => Promise<void>;
  readonly hit: () => boolean;
  readonly step: Step;
  readonly staging: Staging;
}

const crashCases: Readonly<Record<CrashCase, (arena: Arena, preparation: Preparation) => Promise<void>>> = {
  buyers: (_, { arm }) => arm(),
  redis: async (arena, { arm, step }) => {
    await arm();
    await causes[step.by as Exclude<FaultName, 'crash'>](arena, step);
  },
  unconfirmed: async (arena, { arm }) => {
    const first: CrashPoint = 'reserve.before-publish';
    const before = arena.crashes.hits(first);
    await arena.crashes.arm('seckill', first);
    await eventually(() => {
      if (arena.crashes.hits(first) === before && !arena.pauses.stopped)
        throw new Error(`seckill does not die at ${first}`);
    });
    await arm(startsWithinMs); // Applies to the next process, which may have started already.
  },
  forgotten: async (arena, { arm, hit, staging }) => {
    const overdueAtMs = (): number => (staging.messagesLostAtMs ?? 0) + unrecordedMs;
    if (Date.now() >= overdueAtMs()) await staging.loseMessages(); // Messages lost earlier have been recovered already, so lose more.
    await arm();
    while (!hit() && Date.now() < overdueAtMs() && !arena.pauses.stopped) await arena.pauses.sleep(pollMs);
    if (hit()) return;
    await arena.end('seckill', 'SIGKILL'); // A new process checks at once; a running one only when its turn comes.
    await arm();
  },
  withdrawal: async (_, { arm, staging }) => {
    await arm();
    await staging.withdrawSale();
  },
};

/** Waits until the process is ready again. The supervisor may notice its death later than this code. */
async function back(arena: Arena, target: AppName): Promise<void> {
  await eventually(() => {
    // Signal 0 only checks that the process exists.
    process.kill(arena.platform.pidOf(target), 0);
  });
  await arena.platform.untilReady(target);
}
