import { setTimeout as pause } from 'node:timers/promises';

import { Crowd, type CrowdResult } from '@floodgate/platform/load';

import { perSecond, type Measurement } from '../measurement.js';
import { pinned } from '../pinned.js';
import { readCpu, readMemory, usedBetween } from '../process-cpu.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';
import { addressOf, type AnnouncedSale, type Subject } from '../subjects/subject.js';
import { atLeast, atMost, extraOf, type Comparison, type RoundOptions } from './comparison.js';
import { mostGotResponses, measureSales, pollsOf, warmUp } from './sales.js';

/** Buyers need 15 s to join for each multiple, so a larger crowd would take too long. */
const timesOf = { '3 times': 3, '10 times': 10 } as const;
type Size = keyof typeof timesOf;
const sizes = Object.keys(timesOf) as Size[];

/** The first seconds are reported separately, because the platform needs them to find the rate at which it can admit buyers. */
const firstSeconds = 20;
const secondsMin = 30;
/** Limits the memory of the load generator, which keeps a token of some hundred bytes for each buyer. */
const buyersMax = 2_000_000;
/** With `late`, the share of the crowd that joins after the opening. */
const lateShare = 0.1;
/** During the draw, the load generator computes the numbers of all buyers: this many per second. */
const numbersPerSecond = 75_000;
const drawSecondsMin = 15;
/** Buyers join at this multiple of the best order rate. A join costs about half as much as an order. */
const joinsPerOrder = 2;
/** CPU costs of a join and of an attempt before the opening. They reduce the highest rate of orders that is possible meanwhile. */
const cpuUs = { join: 45, early: 20 } as const;

/** Number of buyers per second while the best rate is measured. One core serves fewer, so each buyer buys only once, as in a crowd. */
const buyersPerSecond = 5_000;

const warm = new WeakSet<Subject>();
const warmUpSeconds = 8;

/** Measures a sale with a long waiting line, and compares it with the best rate of the platform on the same core. */
export const crowd: Comparison = {
  name: 'crowd',
  title: 'A crowd of 3 and 10 times what can be sold joins the waiting line before the opening, then buys',
  operation: 'sale on record',
  subjects: sizes,
  once: true,
  targets: sizes.flatMap((size) => [
    atLeast(
      `${size} too many: orders per second from second ${firstSeconds} on ÷ best`,
      extraOf(size, 'later ÷ best'),
      { must: 0.85, stretch: 0.95 },
    ),
    atLeast(`${size} too many: the same in the first ${firstSeconds} s`, extraOf(size, 'first ÷ best'), {
      must: 0.7,
      stretch: 0.9,
    }),
    atMost(`${size} too many: answer to a reservation, p99 ms`, extraOf(size, 'answer p99 ms'), {
      must: 500,
      stretch: 250,
    }),
    atMost(`${size} too many: answer to a status request meanwhile, p99 ms`, extraOf(size, 'status p99 ms'), {
      must: 300,
      stretch: 100,
    }),
  ]),
  measure({ floodgate }, size, options) {
    return pinned(floodgate.roots, async () => {
      // `npm run bench` cannot warm up the platform here, because the subjects of this comparison are sizes.
      if (!warm.has(floodgate)) await warmUp(floodgate, { ...options, seconds: warmUpSeconds });
      warm.add(floodgate);
      const buyers = options.seconds * buyersPerSecond;
      const measureBest = async (): Promise<number> => perSecond(await measureSales(floodgate, options, { buyers }));
      const before = await measureBest();
      const { orders, extra, ...crowded } = await measureCrowd(
        floodgate,
        { before, times: timesOf[size as Size] },
        options,
      );
      // The speed of a shared machine changes within minutes, so the best rate is measured on both sides of the crowd.
      const best = (before + (await measureBest())) / 2;
      const shares = { 'first ÷ best': orders.firstPerSecond / best, 'later ÷ best': orders.laterPerSecond / best };
      return { ...crowded, extra: { ...shares, ...extra, 'best per second': best } };
    });
  },
};

async function measureCrowd(
  subject: FloodgateSubject,
  { before, times }: { before: number; times: number },
  { machines, late, signal, note, ...options }: RoundOptions,
): Promise<Measurement & { orders: { firstPerSecond: number; laterPerSecond: number } }> {
  const seconds = Math.max(options.seconds, secondsMin);
  const sellable = before * seconds;
  const buyers = Math.min(buyersMax, Math.round(sellable * times));
  const drawSeconds = Math.ceil(drawSecondsMin + buyers / numbersPerSecond);
  const opensInSeconds = Math.ceil(buyers / (before * joinsPerOrder)) + drawSeconds;
  const sale = await subject.announce(opensInSeconds, drawSeconds);
  const plan = {
    sale: { ...sale, itemOf: () => sale.itemId, addressOf },
    buyers,
    machines,
    late: late ? Math.round(buyers * lateShare) : 0,
    seconds,
    signal,
  };
  const load = new Crowd(plan);
  try {
    note(`crowd · ${buyers.toLocaleString('en')} buyers join; the sale opens in ${opensInSeconds} s`);
    const joined = await load.join();
    note(`crowd · ${joined.toLocaleString('en')} have joined`);
    const measured = await measureOpening(subject, sale, load, { ...options, seconds, signal });
    const { first, all, result, ...rest } = measured;
    const { joinsPerSecond: joins, earlyPerSecond: early } = result;
    note('crowd · waiting for the audit');
    const audit = await sale.audit();
    await sale.end();
    return {
      ...rest,
      operations: all,
      seconds,
      latencyMs: result.answerMs,
      answers: Object.fromEntries(result.answers),
      audit,
      orders: { firstPerSecond: first / firstSeconds, laterPerSecond: (all - first) / (seconds - firstSeconds) },
      extra: {
        ...rest.extra,
        // The share of the core that joins and early attempts leave for orders.
        'limit ÷ best': 1 - (joins * cpuUs.join + early * cpuUs.early) / 1_000_000,
        'answer p99 ms': mostGotResponses(result.answers) ? result.answerMs.p99 : Infinity,
        'joined ÷ sellable': joined / sellable,
        'joins per second': joins,
        'early presses per second': early,
      },
    };
  } finally {
    load.close();
  }
}

/** Counts the orders of the first seconds and of the whole measurement. Meanwhile, other buyers request the status of their orders. */
async function measureOpening(
  { roots }: Subject,
  sale: AnnouncedSale,
  load: Crowd,
  options: Pick<RoundOptions, 'seconds' | 'signal'>,
): Promise<Pick<Measurement, 'cpuUs' | 'memoryBytes' | 'extra'> & { first: number; all: number; result: CrowdResult }> {
  const request = await sale.polls();
  const until = (second: number): Promise<void> =>
    pause(Math.max(0, sale.opensAtMs + second * 1_000 - Date.now()), undefined, { signal: options.signal });
  const playing = load.play();
  playing.catch(() => undefined); // Awaited below.
  await until(0);
  const before = { platform: readCpu(roots), generator: process.cpuUsage() };
  const polls = pollsOf({ ...options, origin: sale.origin, request });
  await until(options.seconds);
  const cpuUsed = usedBetween(before.platform, readCpu(roots));
  const { user, system } = process.cpuUsage(before.generator);
  const result = await playing;
  const [first, all] = await sale.persistedUntil([firstSeconds, options.seconds] as const);
  return {
    first,
    all,
    result,
    cpuUs: cpuUsed,
    memoryBytes: readMemory(roots),
    extra: { ...(await polls), 'load generator, share of its core': (user + system) / 1e6 / options.seconds },
  };
}
