import { cpuPerOperation } from '../measurement.js';
import { atMost, times, type Comparison } from './comparison.js';
import { measureSales, warmUp } from './sales.js';

const [cold, steady] = ['just started', 'steady'] as const;

/** Duration of the load. A longer one would hide the cost of the first second. */
const openingSeconds = 1;

/** Measures the first second of load after a restart of all services, and one second of load on services that have run for a while. */
export const coldStart: Comparison = {
  name: 'cold',
  title: 'The first second of a sale, just after the services were started',
  operation: 'sale on record',
  subjects: [steady, cold],
  targets: [
    atMost('CPU per sale, just started ÷ steady', times(cpuPerOperation, cold, steady), { must: 1.3, stretch: 1.1 }),
  ],
  async measure({ floodgate }, name, options) {
    if (name === steady) await warmUp(floodgate, options);
    const conditions = name === cold ? { before: () => floodgate.restart() } : {};
    return measureSales(floodgate, { ...options, seconds: openingSeconds, answersMin: 0 }, conditions);
  },
};
