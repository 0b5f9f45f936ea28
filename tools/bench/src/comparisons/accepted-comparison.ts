import { cpuPerOperation, perSecond } from '../measurement.js';
import { keyFigure, extraOf, times, type Comparison } from './comparison.js';
import { measureSales, warmUp } from './sales.js';

/** Measures a sale from the first byte of the request to the committed row. */
export const accepted: Comparison = {
  name: 'accepted',
  title: 'Accepted: a sale from the request to the committed row',
  operation: 'sale on record',
  subjects: ['floodgate', 'tutorial', 'tuned', 'floor'],
  duet: true,
  keyFigures: [
    keyFigure('CPU per sale, tutorial ÷ floodgate', times(cpuPerOperation, 'tutorial', 'floodgate')),
    keyFigure('CPU per sale, tuned ÷ floodgate', times(cpuPerOperation, 'tuned', 'floodgate')),
    keyFigure('CPU, floodgate sale ÷ bare HTTP request', times(cpuPerOperation, 'floodgate', 'floor')),
    keyFigure('sales on record per second, floodgate ÷ tutorial', times(perSecond, 'floodgate', 'tutorial')),
    keyFigure('reservation → committed row at saturation, p99 ms', extraOf('floodgate', 'reserved → row p99 ms')),
  ],
  warmUp,
  measure: (arena, subject, options) => measureSales(arena.subject(subject), options),
};
