import { setTimeout as sleep } from 'node:timers/promises';

import type { Duet } from '../duet/duet.js';
import { cpuPerOperation, startMeter, totalUs, type Measurement } from '../measurement.js';
import { readExactCpu, usedBetween } from '../process-cpu.js';
import { purchaseSteps, type Shop } from '../subjects/shop.js';
import type { Subject } from '../subjects/subject.js';
import { keyFigure, extraOf, times, type Comparison, type RoundOptions } from './comparison.js';

/** The buyers of a round, for each of its seconds: 6,000 by default. */
const buyersPerSecond = 1_200;
/** Buyers who make all steps at the same time. */
const mixedAtOnce = 512;
const mixed = `all steps at once, ${mixedAtOnce} buyers`;
const pollMs = 250;
const settledWithinMs = 180_000;

/**
 * Measures whole purchases. First in calm phases, which show the cost of each step: all buyers make one step before any makes the next.
 * Then each buyer makes one step after the other, so that the steps are mixed.
 */
export const purchase: Comparison = {
  name: 'purchase',
  title: 'A purchase: from the entry token to the paid order, without the payment provider',
  operation: 'purchase',
  subjects: ['floodgate', 'tutorial'],
  duet: true,
  figures: 'CPU-µs per purchase',
  keyFigures: [
    keyFigure('CPU-µs per purchase, in calm phases', (round) => cpuPerOperation(round.get('floodgate')!)),
    keyFigure('CPU per purchase, tutorial ÷ floodgate', times(cpuPerOperation, 'tutorial', 'floodgate')),
    keyFigure(`CPU-µs per purchase, ${mixed}`, extraOf('floodgate', mixed)),
  ],
  warmUp: async (subject, options) =>
    void (await measureMixed(subject, Math.round((options.seconds * buyersPerSecond) / 3), options)),
  async measure(arena, name, options) {
    const subject = arena.subject(name);
    const buyers = Math.round(options.seconds * buyersPerSecond);
    const calm = await measureCalm(subject, buyers, options);
    const together = await measureMixed(subject, buyers, options);
    const audit = calm.audit === 'clean' ? together.audit : calm.audit;
    const extra = {
      ...calm.extra,
      ...figuresOf(mixed, together.cpuUs, buyers),
      'purchases per second, all steps at once': buyers / together.seconds,
    };
    return { ...calm, extra, audit };
  },
};

function measureCalm(subject: Subject, buyers: number, options: RoundOptions): Promise<Measurement> {
  const { connections, signal, duet } = options;
  return measureShop(subject, buyers, options, async (shop) => {
    const extra: Record<string, number> = {};
    for (const step of purchaseSteps) {
      const before = readExactCpu(subject.roots);
      if (duet) await inBursts(buyers, connections, shop.steps[step], duet);
      else await forEachBuyer(buyers, connections, shop.steps[step], signal);
      if (step === 'reservation and order') await until(() => shop.isOrdered(), signal);
      if (step === 'notice of the provider') await until(() => shop.isPaid(), signal);
      await duet?.meet();
      Object.assign(extra, figuresOf(step, usedBetween(before, readExactCpu(subject.roots)), buyers));
    }
    return extra;
  });
}

function measureMixed(subject: Subject, buyers: number, options: RoundOptions): Promise<Measurement> {
  const { signal, duet } = options;
  return measureShop(subject, buyers, options, async (shop) => {
    const buy = async (buyer: number): Promise<void> => {
      await duet?.meet(buyer);
      for (const step of purchaseSteps) await shop.steps[step](buyer);
    };
    await forEachBuyer(buyers, mixedAtOnce, buy, signal);
    await until(() => shop.isPaid(), signal);
    await duet?.meet();
    return {};
  });
}

/** @param play makes all purchases, and returns further figures */
async function measureShop(
  subject: Subject,
  buyers: number,
  { duet }: RoundOptions,
  play: (shop: Shop) => Promise<Record<string, number>>,
): Promise<Measurement> {
  const shop = await subject.openShop!(buyers);
  await duet?.meet();
  const used = startMeter(subject.roots);
  const extra = await play(shop);
  return { operations: buyers, ...used(), extra, audit: await shop.end() };
}

/** The CPU time for each buyer: of all processes together, and of each. */
function figuresOf(name: string, cpuUs: Readonly<Record<string, number>>, buyers: number): Record<string, number> {
  const parts = Object.entries(cpuUs).map(([process, us]) => [`${name}: ${process}`, us / buyers] as const);
  return { [name]: totalUs(cpuUs) / buyers, ...Object.fromEntries(parts) };
}

async function forEachBuyer(
  buyers: number,
  atOnce: number,
  act: (buyer: number) => Promise<void>,
  signal: AbortSignal,
): Promise<void> {
  let next = 0;
  const work = async (): Promise<void> => {
    while (next < buyers && !signal.aborted) await act(next++);
  };
  await Promise.all(Array.from({ length: atOnce }, work));
}

/** Both sides of a duet begin each group of buyers together. */
async function inBursts(
  buyers: number,
  atOnce: number,
  act: (buyer: number) => Promise<void>,
  duet: Duet,
): Promise<void> {
  for (let first = 0; first < buyers; first += atOnce) {
    await duet.meet();
    await Promise.all(Array.from({ length: Math.min(atOnce, buyers - first) }, (_, nth) => act(first + nth)));
  }
}

async function until(isDone: () => Promise<boolean>, signal: AbortSignal): Promise<void> {
  const untilMs = Date.now() + settledWithinMs;
  while (!signal.aborted && !(await isDone())) {
    if (Date.now() > untilMs) throw new Error(`the purchases were not stored within ${settledWithinMs / 1_000} s`);
    await sleep(pollMs);
  }
}
