import { cpuPerOperation, perSecond } from '../measurement.js';
import { atLeast, atMost, extraOf, times, type Comparison } from './comparison.js';
import { measureSales, warmUp } from './sales.js';

/** Measures a sale from the first byte of the request to the committed row. */
export const accepted: Comparison = {
  name: 'accepted',
  title: 'Accepted: a sale from the request to the committed row',
  operation: 'sale on record',
  subjects: ['floodgate', 'tutorial', 'tuned', 'floor'],
  duet: true,
  targets: [
    atLeast('CPU per sale, tutorial ÷ floodgate', times(cpuPerOperation, 'tutorial', 'floodgate'), {
      must: 12,
      stretch: 18,
    }),
    atLeast('CPU per sale, tuned ÷ floodgate', times(cpuPerOperation, 'tuned', 'floodgate'), { must: 7, stretch: 10 }),
    atMost('CPU, floodgate sale ÷ bare HTTP request', times(cpuPerOperation, 'floodgate', 'floor'), {
      must: 3.5,
      stretch: 2.5,
    }),
    atLeast('sales on record per second, floodgate ÷ tutorial', times(perSecond, 'floodgate', 'tutorial'), {
      must: 8,
      stretch: 12,
    }),
    atMost('reservation → committed row at saturation, p99 ms', extraOf('floodgate', 'reserved → row p99 ms'), {
      must: 250,
      stretch: 80,
    }),
  ],
  warmUp,
  measure: (arena, subject, options) => measureSales(arena.subject(subject), options),
};
