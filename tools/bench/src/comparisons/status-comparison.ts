import { connectedLoad } from '../load/load.js';
import { startMeter } from '../measurement.js';
import type { Comparison } from './comparison.js';

const perSecond = 2_000;
/** With this many, each buyer stays below the rate limit. */
const buyers = 2_000;

/** Measures what the pages of buyers cost who look at their orders after an opening. */
export const status: Comparison = {
  name: 'status',
  title: `Status: ${perSecond.toLocaleString('en')} times a second, a buyer asks for the state of an order`,
  operation: 'status request',
  subjects: ['floodgate'],
  duet: true,
  keyFigures: [],
  async measure({ floodgate }, _name, options) {
    const { origin, polls } = await floodgate.offer(1);
    const play = await connectedLoad({ ...options, origin, request: await polls!(buyers), perSecond });
    await options.duet?.settle();
    const used = startMeter(floodgate.roots);
    const { answers, latencyMs, seconds } = await play();
    return { operations: answers.get(200) ?? 0, ...used(), seconds, latencyMs, answers: Object.fromEntries(answers) };
  },
};
