import { perSecond, type Measurement } from '../measurement.js';
import { withProgram } from '../program.js';
import { keyFigure, extraOf, times, type Comparison } from './comparison.js';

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

/** Measures what limits the orders and the payments of one sale in Postgres, with no service but order. */
export const database: Comparison = {
  name: 'database',
  title: 'The orders of one sale from a full queue, and their payments, with fsync',
  operation: 'order',
  subjects: Object.keys(subjects),
  figures: 'costs of one, and time of the transactions',
  programs: true,
  once: true,
  keyFigures: [
    keyFigure('orders a second per core of Postgres', extraOf(empty, 'orders: a second per core of Postgres')),
    keyFigure('orders per core of Postgres, after a million ÷ at first', times(perCoreSecond, filled, empty)),
  ],
  measure: ({ servers: { postgres, rabbitmq } }, subject, options) => {
    const urls = { TEST_DATABASE_URL: postgres.url, TEST_AMQP_URL: rabbitmq.url };
    const env = { ...urls, INSTANCES: String(options.orderInstances), ...subjects[subject] };
    const preparationMs = subject === filled ? 600_000 : 0;
    const servers = { postgres: postgres.pid, rabbitmq: rabbitmq.pid };
    return withProgram({ name: 'order-service', env, preparationMs, servers }, options, async (measure) => {
      const orders = await measure('orders');
      const payments = await measure('payments');
      return { ...orders, extra: { ...figuresOf('orders', orders), ...figuresOf('payments', payments) } };
    });
  },
};

function figuresOf(task: string, measured: Measurement): Record<string, number> {
  const figures = {
    'a second': perSecond(measured),
    'a second per core of Postgres': perCoreSecond(measured),
    ...measured.extra,
  };
  return Object.fromEntries(Object.entries(figures).map(([name, value]) => [`${task}: ${name}`, value]));
}
