import type { Measurement } from '../measurement.js';
import { measurePrograms } from '../program.js';
import { atLeast, times, type Comparison } from './comparison.js';

/** The number of orders in one transaction of a busy lane. */
const batch = 256;
const empty = '8 lanes';
const filled = '8 lanes after a million orders';
const subjects: Readonly<Record<string, Record<string, string>>> = {
  '1 lane': { LANES: '1' },
  [empty]: { LANES: '8' },
  '64 lanes': { LANES: '64' },
  '1 lane with commits of 2 ms more': { LANES: '1', COMMIT_MS: '2' },
  [filled]: { LANES: '8', EARLIER_ORDERS: '1000000' },
};

const perCoreSecond = ({ operations, cpuUs }: Measurement): number => (operations * 1e6) / cpuUs['postgres']!;

/** Measures what limits the orders of one sale in Postgres. It has no broker, no relay of the outbox, and no hash chain. */
export const database: Comparison = {
  name: 'database',
  title: `The orders of one sale in Postgres, ${batch} a transaction, with fsync`,
  operation: 'order',
  subjects: Object.keys(subjects),
  figures: 'log, and time of the transactions',
  programs: true,
  once: true,
  targets: [
    atLeast('orders per core of Postgres, after a million ÷ at first', times(perCoreSecond, filled, empty), {
      must: 0.8,
      stretch: 0.95,
    }),
  ],
  measure: ({ servers: { postgres } }, subject, options) => {
    const env = { TEST_DATABASE_URL: postgres.url, BATCH_SIZE: String(batch), ...subjects[subject] };
    const asks = { name: 'lane-writer', env, preparationMs: subject === filled ? 600_000 : 0 };
    return measurePrograms({ asks, servers: { postgres: postgres.pid } }, options);
  },
};
