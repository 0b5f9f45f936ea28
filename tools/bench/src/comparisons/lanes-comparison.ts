import { cpuPerOperation, perSecond } from '../measurement.js';
import { keyFigure, times, type Comparison } from './comparison.js';
import { measureSales } from './sales.js';

const one = 'one lane' as const;
const eight = 'eight lanes' as const;
const lanesOf: Readonly<Record<string, number>> = { [one]: 1, [eight]: 8 };

/**
 * Measures the cost of splitting a sale into lanes, which lets several cores work on it. On two cores this brings no gain,
 * because each lane has its own, smaller batches.
 */
export const lanes: Comparison = {
  name: 'lanes',
  title: 'The same sale, in one lane and in eight',
  operation: 'sale on record',
  subjects: [one, eight],
  duet: true,
  keyFigures: [
    keyFigure('CPU per sale, eight lanes ÷ one', times(cpuPerOperation, eight, one)),
    keyFigure('sales on record per second, eight lanes ÷ one', times(perSecond, eight, one)),
  ],
  measure: ({ floodgate }, subject, options) => measureSales(floodgate, options, { lanes: lanesOf[subject]! }),
};
