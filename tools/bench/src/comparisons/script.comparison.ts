import { perSecond, type Measurement } from '../measurement.js';
import { measurePrograms } from '../program.js';
import { atLeast, times, type Comparison } from './comparison.js';

/** The size of a busy gateway's vector (batch of attempts). */
const vector = 64;
const units = 100_000_000;
const redisCpu = ({ cpuUs, operations }: Measurement): number => cpuUs['redis']! / operations;

const subjects: Readonly<Record<string, { program: string; vector: number }>> = {
  'a vector a call': { program: 'script', vector },
  'an attempt a call': { program: 'script', vector: 1 },
  tutorial: { program: 'tutorial-script', vector: 1 },
};

function scriptComparison(name: string, title: string, onSale: number, targets: Comparison['targets']): Comparison {
  return {
    name,
    title,
    targets,
    operation: 'attempt',
    subjects: Object.keys(subjects),
    programs: true,
    measure: (arena, subject, options) => {
      const { redis } = arena.servers;
      const { program, vector } = subjects[subject]!;
      const env = { REDIS_URL: redis.url, PEER: 'script', VECTOR: String(vector), UNITS: String(onSale) };
      return measurePrograms({ asks: { name: program, env }, servers: { redis: redis.pid } }, options);
    },
  };
}

/** Measures the reserve script with one attempt or one vector per call. */
export const scriptReserved = scriptComparison(
  'script-reserved',
  `The script: attempts that win, ${vector} a call or one`,
  units,
  [
    atLeast(
      'attempts per second, a vector a call ÷ an attempt a call',
      times(perSecond, 'a vector a call', 'an attempt a call'),
      { must: 2.5, stretch: 4 },
    ),
    atLeast(
      'CPU of Redis, an attempt a call ÷ a vector a call',
      times(redisCpu, 'an attempt a call', 'a vector a call'),
      { must: 2.5, stretch: 4 },
    ),
  ],
);
export const scriptSoldOut = scriptComparison(
  'script-sold-out',
  `The script: attempts in a sale that is sold out, ${vector} a call or one`,
  0,
  [
    atLeast(
      'CPU of Redis, an attempt a call ÷ a vector a call',
      times(redisCpu, 'an attempt a call', 'a vector a call'),
      { must: 8, stretch: 12 },
    ),
  ],
);
