import { setTimeout as sleep } from 'node:timers/promises';
import { waitForOpening } from '@floodgate/scenario/make-sale.js';

import { Checkouts, type Winner } from '../checkout/checkouts.js';
import { countServerCalls } from '../checkout/server-calls.js';
import { cpuPerOperation, startMeter, type Measurement } from '../measurement.js';
import { makeOpeningSale } from '../opening/opening-sale.js';
import { pinned } from '../pinned.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';
import { keyFigure, times, type Comparison, type RoundOptions } from './comparison.js';

/** About as many payments as Stripe lets an account start. */
const perSecond = 25;
/** A round is this much longer than those of other comparisons: 500 checkouts by default. */
const lengthFactor = 4;
/** Items this scarce keep the sale in one lane, as it is with the default settings. */
const unitsPerSize = 50;
/** In a drop, the first winner pays after this time, so that both versions are measured for equally long. */
const firstClickMs = 3_000;
const typingMaxMs = 1_000;
/** The time that other services need to process the last orders. */
const settleMs = 1_500;
const namesShown = 12;

/**
 * In a `drop`, everyone wins at once, through the queue if the version has one, and then checks out at a random time.
 * In a `steady` sale, buyers arrive at random times and reserve directly. It is not a duet, because two versions
 * would fill their core and then work in larger batches.
 */
export const checkout: Comparison = {
  name: 'checkout',
  title: `A checkout at ${perSecond} per second: order, address, payment and confirmation page`,
  operation: 'checkout',
  subjects: ['drop', 'steady'],
  figures: 'per checkout',
  onOneServer: true,
  keyFigures: [],
  versionKeyFigures: (subject, other) => [
    keyFigure(`CPU per checkout, ${subject} ÷ the other version`, times(cpuPerOperation, subject, other)),
  ],
  measure: ({ floodgate }, name, options) =>
    pinned(floodgate.roots, () => measureCheckouts(floodgate, name === 'drop', options), [floodgate.providerPid]),
};

async function measureCheckouts(
  { run, roots }: FloodgateSubject,
  isDrop: boolean,
  { seconds, signal }: RoundOptions,
): Promise<Measurement> {
  const sizes = Math.ceil((seconds * lengthFactor * perSecond) / unitsPerSize);
  const buyers = sizes * unitsPerSize;
  const sale = await makeOpeningSale(run, { units: buyers, sizes, opensAtMs: Date.now() + 2_000, drawSeconds: 1 });
  const checkouts = new Checkouts(sale, buyers, signal);
  try {
    await waitForOpening(sale.stage, sale.sale);
    const usesQueue = isDrop && (await checkouts.hasQueue());
    const buy = async (buyer: Winner): Promise<void> => {
      const arrival = sleep((isDrop ? firstClickMs : 0) + (Math.random() * buyers * 1_000) / perSecond);
      if (!isDrop) await arrival;
      const won = await (usesQueue ? checkouts.winInQueue(buyer) : checkouts.reserve(buyer));
      await (isDrop ? arrival : sleep(Math.random() * typingMaxMs));
      await checkouts.pay(buyer, won);
    };
    const counted = await countServerCalls(run);
    const meter = startMeter(roots);
    await Promise.all(checkouts.winners.map(buy));
    await sleep(settleMs);
    const used = meter();
    const { statements, transactions, messages } = await counted();
    const clicksMs = checkouts.clicksMs.toSorted((a, b) => a - b);
    const extra = {
      statements: sumOf(statements) / buyers,
      transactions: transactions / buyers,
      messages: sumOf(messages) / buyers,
      'ms from Pay to the redirect, median': clicksMs[Math.floor(buyers * 0.5)]!,
      'ms from Pay to the redirect, p99': clicksMs[Math.floor(buyers * 0.99)]!,
    };
    const remarks = [`Most frequent statements: ${topOf(statements)}.`, `Most frequent messages: ${topOf(messages)}.`];
    const audit = await sale.audit();
    await sale.closeSale();
    return { operations: buyers, ...used, extra, remarks, audit };
  } finally {
    await checkouts.close();
    await sale.stage.close();
  }
}

const sumOf = (counts: ReadonlyMap<string, number>): number => counts.values().reduce((sum, count) => sum + count, 0);

const topOf = (counts: ReadonlyMap<string, number>): string =>
  [...counts]
    .filter(([, count]) => count > 0)
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, namesShown)
    .map(([name, count]) => `${name} ${count}`)
    .join(', ');
