import { perSecond, type Measurement } from '../measurement.js';
import { inPostgres } from '../subjects/in-servers.js';
import { atLeast, atMost, times, type Comparison } from './comparison.js';
import { measureSales } from './sales.js';

const [sound, poisoned] = ['sound messages', '1 % poisoned'] as const;

/** A constraint that refuses one order in a hundred, always the same ones. A batch with such an order fails as a whole. */
const refusal = {
  begin: `ALTER TABLE orders.orders ADD CONSTRAINT refuses_some CHECK (state <> 'PENDING' OR hashtext(rid) % 100 <> 0) NOT VALID`,
  end: 'ALTER TABLE orders.orders DROP CONSTRAINT IF EXISTS refuses_some',
};
/** The largest expected share of refused orders: 1%, and a margin for chance. */
const shareAtMost = 0.02;
/** The same rate as in `paced`, below the maximum of a lane. */
const salesPerSecond = 1_000;
const untilRowMs = ({ extra }: Measurement): number => extra?.['reserved → row p50 ms'] ?? NaN;

/**
 * Measures how failing orders affect the others. At the end the constraint is removed, so that all orders are stored before the
 * audit.
 */
export const poison: Comparison = {
  name: 'poison',
  title: `${salesPerSecond.toLocaleString('en')} sales a second, while the database refuses one order in a hundred`,
  operation: 'sale on record',
  subjects: [sound, poisoned],
  duet: true,
  targets: [
    atLeast('sales on record per second, poisoned ÷ not', times(perSecond, poisoned, sound), {
      must: 0.9,
      stretch: 0.98,
    }),
    atMost('median from reservation to row, poisoned ÷ not', times(untilRowMs, poisoned, sound), {
      must: 2,
      stretch: 1.1,
    }),
  ],
  measure({ floodgate, servers }, subject, options) {
    if (subject === sound) return measureSales(floodgate, options, { perSecond: salesPerSecond });
    return inPostgres(servers.postgres.url, async (database) => {
      const repair = async (): Promise<void> => void (await database.query(refusal.end));
      await database.query(refusal.begin);
      const failing = { share: shareAtMost, repair };
      return measureSales(floodgate, options, { perSecond: salesPerSecond, failing }).finally(repair);
    });
  },
};
