import { perSecond } from '../measurement.js';
import { measurePrograms } from '../program.js';
import { keyFigure, times, type Comparison } from './comparison.js';

/** The number of orders in one transaction of a busy lane. */
const batch = 256;
const subjects: Readonly<Record<string, { program: string; batchSize: number; seals?: true }>> = {
  'order service': { program: 'order-writer', batchSize: batch },
  'with its chain': { program: 'order-writer', batchSize: batch, seals: true },
  COPY: { program: 'bare-writer', batchSize: batch },
  'an INSERT each': { program: 'bare-writer', batchSize: 1 },
};

/** Compares the order service's writes with COPY, the fastest way, and with one transaction per row. */
export const writer: Comparison = {
  name: 'writer',
  title: `Orders on record: by the order service, ${batch} a transaction, without and with the ledger's hash chain, which it writes later; bare rows by COPY, and one by one`,
  operation: 'row',
  subjects: Object.keys(subjects),
  programs: true,
  keyFigures: [keyFigure('rows per second, order service ÷ COPY', times(perSecond, 'order service', 'COPY'))],
  measure: (arena, subject, options) => {
    const { postgres } = arena.servers;
    const { program, batchSize, seals = false } = subjects[subject]!;
    const env = { TEST_DATABASE_URL: postgres.url, BATCH_SIZE: String(batchSize), SEALS: String(seals) };
    return measurePrograms({ asks: { name: program, env }, servers: { postgres: postgres.pid } }, options);
  },
};
