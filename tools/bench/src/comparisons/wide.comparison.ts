import { cpuPerOperation } from '../measurement.js';
import { atMost, times, type Comparison } from './comparison.js';
import { measureSales } from './sales.js';

const [narrow, broad] = ['two items', '5,000 items'] as const;
const itemsOf: Readonly<Record<string, number>> = { [narrow]: 2, [broad]: 5_000 };

/** Measures whether the cost of an order depends on the number of items in its sale. 5,000 is the maximum. */
export const wide: Comparison = {
  name: 'wide',
  title: 'The same item, in a sale of two and of 5,000',
  operation: 'sale on record',
  subjects: [narrow, broad],
  duet: true,
  targets: [
    atMost('CPU per sale, 5,000 items ÷ two', times(cpuPerOperation, broad, narrow), { must: 1.25, stretch: 1.1 }),
  ],
  measure: ({ floodgate }, subject, options) => measureSales(floodgate, options, { items: itemsOf[subject]! }),
};
