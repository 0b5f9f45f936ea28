import { playCrowdedSale, type CrowdedSaleResult } from '../crowd/crowded-sale.js';
import { perSecond, type Measurement } from '../measurement.js';
import { pinned } from '../pinned.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';
import { keyFigure, extraFigure, extraOf, times, type Comparison, type RoundOptions } from './comparison.js';
import { measureSales, warmUp } from './sales.js';

const entriesPerUnit: Readonly<Record<string, number>> = { '3 times': 3, '5 times': 5, '10 times': 10 };
const sizes = Object.keys(entriesPerUnit);
const usualUnits = 20_000;
/** The short queue, which has a tenth of the entries, still needs winners and losers. */
const entriesMin = 500;
/** Number of buyers per second while the best rate is measured. One core serves fewer, so each buyer buys only once, as in a crowd. */
const buyersPerSecond = 5_000;
/** The draw is scheduled for entries that arrive at this share of the best order rate. */
const entriesPerOrder = 0.7;
/** Costs that must not grow with the length of the queue. */
const flatCosts = ['returned unit, µs', 'returned unit, CPU-µs', 'position, µs', 'position, CPU-µs'] as const;

/** Measures how fast a long queue becomes orders, compared with the best rate of direct orders on the same core. */
export const crowd: Comparison = {
  name: 'crowd',
  title: 'Crowd: several times as many entries as units wait for the opening, and become orders',
  operation: 'sale on record',
  subjects: sizes,
  figures: 'long and short queue',
  once: true,
  keyFigures: sizes.flatMap((size) => [
    keyFigure(`${size}: orders per second, % of the best`, extraOf(size, '% of the best rate')),
    ...flatCosts.map((cost) =>
      keyFigure(`${size}: ${cost}, % of the short queue`, extraOf(size, `${cost}, % of the short queue`)),
    ),
  ]),
  versionKeyFigures: (ours, others) =>
    ['entry, CPU-µs', ...flatCosts].map((name) =>
      keyFigure(`${ours}: ${name} ÷ the other version`, times(extraFigure(name), ours, others)),
    ),
  measure: ({ floodgate }, size, options) =>
    pinned(floodgate.roots, () => measureCrowd(floodgate, entriesPerUnit[size]!, options)),
};

async function measureCrowd(subject: FloodgateSubject, perUnit: number, options: RoundOptions): Promise<Measurement> {
  const entries = options.visitors ?? usualUnits * perUnit;
  if (entries < entriesMin) throw new Error(`--visitors must be at least ${entriesMin} for the comparison crowd`);
  const measureBest = async (): Promise<number> => {
    const best = await measureSales(subject, options, { buyers: Math.ceil(options.seconds * buyersPerSecond) });
    await subject.closeOffered();
    return perSecond(best);
  };
  await warmUp(subject, { ...options, seconds: 2 * options.seconds });
  const before = await measureBest();
  const play = (count: number): Promise<CrowdedSaleResult> => {
    const entrySeconds = count / (before * entriesPerOrder);
    return playCrowdedSale(subject, { entries: count, units: Math.round(count / perUnit), entrySeconds }, options);
  };
  const short = await play(Math.round(entries / 10));
  const { costs, ...long } = await play(entries);
  // The speed of a shared machine changes within minutes, so the best rate is measured on both sides of the crowd.
  const after = await measureBest();
  const growth = flatCosts.flatMap((cost): [string, number][] => [
    [cost, costs[cost]],
    [`${cost}, short queue`, short.costs[cost]],
    [`${cost}, % of the short queue`, (100 * costs[cost]) / short.costs[cost]],
  ]);
  return {
    ...long,
    audit: short.audit === 'clean' ? long.audit : short.audit,
    extra: {
      ...long.extra,
      'best orders per second, before': before,
      'best orders per second, after': after,
      '% of the best rate': (100 * perSecond(long)) / ((before + after) / 2),
      ...Object.fromEntries(growth),
    },
  };
}
