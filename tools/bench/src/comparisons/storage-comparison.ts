import { startMeter } from '../measurement.js';
import { keyFigure, extraOf, type Comparison } from './comparison.js';

/** Number of orders. Each has its own buyer, so that the limits per account are stored too. */
const orders = 4_000;
/** The name of the figure for all tables and indexes together. */
const total = 'total';

/** Measures how much Postgres grows with each paid order. */
export const storage: Comparison = {
  name: 'storage',
  title: 'What a paid order of one item adds to Postgres after VACUUM',
  operation: 'paid order',
  subjects: ['floodgate'],
  figures: 'bytes per order',
  keyFigures: [keyFigure('bytes per paid order', extraOf('floodgate', total))],
  async measure({ floodgate }, _name, { signal }) {
    const used = startMeter(floodgate.roots);
    const grown = await floodgate.storePaid(orders, signal);
    const perOrder = [...grown].map(([relation, bytes]) => [relation, bytes / orders] as const);
    return {
      operations: orders,
      ...used(),
      extra: { [total]: perOrder.reduce((sum, [, bytes]) => sum + bytes, 0), ...Object.fromEntries(perOrder) },
    };
  },
};
