import type { Measurement } from '../measurement.js';
import { keyFigure, times, type Comparison } from './comparison.js';
import { measureSales, warmUp } from './sales.js';

/** All subjects can process this rate, so the latency shows their design and not a growing queue. */
const salesPerSecond = 1_000;
const p99 = ({ latencyMs }: Measurement): number => latencyMs?.p99 ?? NaN;

/** Latency for buyers who arrive at a fixed rate, whether or not earlier ones were answered. */
export const paced: Comparison = {
  name: 'paced',
  title: `At ${salesPerSecond.toLocaleString('en')} sales a second, open loop`,
  operation: 'sale on record',
  subjects: ['floodgate', 'tutorial', 'tuned', 'floor'],
  duet: true,
  keyFigures: [keyFigure('p99, tutorial ÷ floodgate', times(p99, 'tutorial', 'floodgate'))],
  warmUp,
  measure: (arena, subject, options) => measureSales(arena.subject(subject), options, { perSecond: salesPerSecond }),
};
