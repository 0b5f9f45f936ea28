import { cpuPerOperation, type Measurement } from '../measurement.js';
import { readMemory } from '../process-cpu.js';
import { atMost, times, type Comparison } from './comparison.js';
import { measureSales } from './sales.js';

const [flowing, held] = ['order service at work', 'held for 20 s'] as const;
/** Less than 30 s, because with a backlog of 30 s the sluice refuses all reservations. */
const heldSeconds = 20;
const sampleMs = 500;
const mebibyte = 2 ** 20;

const catchUp = ({ seconds }: Measurement): number => (seconds - heldSeconds) / heldSeconds;

/** Measures the cost of a backlog. The order service is frozen while the load runs, and then processes all orders. */
export const backlog: Comparison = {
  name: 'backlog',
  title: `A backlog of ${heldSeconds} seconds of sales`,
  operation: 'sale on record',
  subjects: [flowing, held],
  targets: [
    atMost('CPU per sale, with a backlog ÷ without', times(cpuPerOperation, held, flowing), { must: 1.25, stretch: 1 }),
    atMost('time to catch up ÷ time held', (round) => catchUp(round.get(held)!), { must: 1.25, stretch: 0.5 }),
  ],
  async measure({ floodgate }, subject, options) {
    if (subject === flowing) return measureSales(floodgate, options);
    const order = floodgate.roots['order']!;
    const most: Record<string, number> = {};
    const sampling = setInterval(() => {
      for (const [name, bytes] of Object.entries(readMemory(floodgate.roots)))
        most[name] = Math.max(most[name] ?? 0, bytes);
    }, sampleMs);
    let release: NodeJS.Timeout | undefined;
    const hold = async (): Promise<void> => {
      process.kill(order, 'SIGSTOP');
      release = setTimeout(() => process.kill(order, 'SIGCONT'), heldSeconds * 1_000);
    };
    try {
      const measured = await measureSales(floodgate, { ...options, seconds: heldSeconds }, { before: hold });
      return {
        ...measured,
        memoryBytes: most,
        extra: {
          ...measured.extra,
          'order MiB at most': most['order']! / mebibyte,
          'rabbitmq MiB at most': most['rabbitmq']! / mebibyte,
        },
      };
    } finally {
      clearInterval(sampling);
      clearTimeout(release);
      process.kill(order, 'SIGCONT');
    }
  },
};
