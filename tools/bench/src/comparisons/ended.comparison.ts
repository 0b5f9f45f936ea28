import { createHash } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';

import { load } from '../load/load.js';
import { totalUs } from '../measurement.js';
import { readCpu, readMemory, usedBetween } from '../process-cpu.js';
import type { FloodgateSubject } from '../subjects/floodgate.subject.js';
import type { Offering } from '../subjects/subject.js';
import { atMost, extraOf, type Comparison, type RoundOptions } from './comparison.js';

const endedSales = 300;
/** Number of reservations in each of the two large sales. */
const reservations = 50_000;
/** Long enough for several runs of every background job. */
const idleSecondsMin = 30;
/** For this long after the last sale, the platform still removes its keys, collects garbage and tidies tables. */
const settlesMs = 60_000;
/** The median counts, because some work comes only every few minutes. */
const idleTimes = 3;
/** The work with which the speed of the machine is compared: small, and often, as that of an idle platform. */
const workEveryMs = 5;
const workBytes = Buffer.alloc(10_000);

/**
 * Measures the costs of ended sales: the data that they leave in Redis, the CPU time of the idle platform, and the time that a restart of
 * Redis takes.
 */
export const ended: Comparison = {
  name: 'ended',
  title: `An idle platform with ${endedSales} more ended sales, and a restart of its Redis`,
  operation: 'idle second',
  subjects: ['floodgate'],
  targets: [
    atMost(
      `Redis's data, with another sale in it, after a sale of ${reservations.toLocaleString('en')} reservations, ÷ before`,
      extraOf('floodgate', 'Redis, after ÷ before'),
      { must: 1.05, stretch: 1.01 },
    ),
    atMost('CPU of the idle platform, after ÷ before', extraOf('floodgate', 'after ÷ before'), {
      must: 1.1,
      stretch: 1.02,
    }),
    atMost('seconds from the death of Redis to the next reservation', extraOf('floodgate', 'seconds closed'), {
      must: 10,
      stretch: 5,
    }),
  ],
  async measure({ floodgate }, _name, options) {
    const left = await leftInRedis(floodgate, options);
    const seconds = Math.max(options.seconds, idleSecondsMin);
    await floodgate.offer(100_000);
    const { cpuUs: before, referenceUs } = await idleCpu(floodgate, seconds);
    await floodgate.endSales(endedSales, options.signal);
    await floodgate.offer(100_000);
    const after = await idleCpu(floodgate, seconds);
    const { cpuUs } = after;
    const diedAtMs = performance.now();
    await floodgate.killRedis(options.signal);
    return {
      operations: seconds,
      seconds,
      cpuUs,
      memoryBytes: readMemory(floodgate.roots),
      extra: {
        'Redis, after ÷ before': left,
        'after ÷ before': totalUs(cpuUs) / totalUs(before) / (after.referenceUs / referenceUs),
        'the same work, after ÷ before': after.referenceUs / referenceUs,
        'seconds closed': (performance.now() - diedAtMs) / 1_000,
      },
    };
  },
};

/**
 * Plays two large sales, and waits until both are archived. @returns the size of Redis's data after the second sale ÷ before it
 */
async function leftInRedis(subject: FloodgateSubject, options: RoundOptions): Promise<number> {
  // The first sale fills Redis, because in an empty Redis a few kilobytes of overhead would distort the result.
  const first = await sell(subject, options);
  const before = await subject.redisData();
  const second = await sell(subject, options);
  await second.withdraw!(options.signal);
  const left = (await subject.redisData()) / before;
  // While a sale is live, the platform reads all its orders about once a minute, which would fall into one of the idle times by chance.
  await first.withdraw!(options.signal);
  return left;
}

async function sell(subject: FloodgateSubject, options: RoundOptions): Promise<Offering> {
  const offering = await subject.offer(1_000_000);
  const { origin, request } = offering;
  const { answers } = await load({ ...options, origin, request, perSecond: null, answersMin: reservations });
  if ((answers.get(202) ?? 0) < reservations) throw new Error(`only ${answers.get(202) ?? 0} units were sold`);
  return offering;
}

interface IdleTime {
  readonly cpuUs: Record<string, number>;
  /** What the same work in this process took meanwhile. */
  readonly referenceUs: number;
}

/**
 * Measures the idle platform, and a small piece of work that never changes. A shared machine can be twice as slow some minutes later, and
 * then both need more CPU time.
 */
async function idleCpu({ roots }: FloodgateSubject, seconds: number): Promise<IdleTime> {
  await pause(settlesMs);
  const work = setInterval(() => createHash('sha256').update(workBytes).digest(), workEveryMs);
  const times: IdleTime[] = [];
  while (times.length < idleTimes) {
    const before = readCpu(roots);
    const own = process.cpuUsage();
    await pause(seconds * 1_000);
    const { user, system } = process.cpuUsage(own);
    times.push({ cpuUs: usedBetween(before, readCpu(roots)), referenceUs: user + system });
  }
  clearInterval(work);
  const relative = ({ cpuUs, referenceUs }: IdleTime): number => totalUs(cpuUs) / referenceUs;
  return times.toSorted((a, b) => relative(a) - relative(b))[(idleTimes - 1) / 2]!;
}
