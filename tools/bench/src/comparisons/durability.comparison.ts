import { cpuPerOperation } from '../measurement.js';
import { inPostgres, inRedis } from '../subjects/in-servers.js';
import { atMost, times, type Arena, type Comparison } from './comparison.js';
import { measureSales } from './sales.js';

const [flushed, unflushed] = ['flushed to disk', 'left to the system'] as const;

/**
 * Measures the cost of durability: with the settings of production, and without flushing the logs of Redis and Postgres to disk.
 * The broker always flushes its queues.
 */
export const durability: Comparison = {
  name: 'durability',
  title: 'The same sale, with the logs of Redis and Postgres flushed to disk and not',
  operation: 'sale on record',
  subjects: [flushed, unflushed],
  duet: true,
  targets: [
    atMost('CPU per sale, flushed ÷ not', times(cpuPerOperation, flushed, unflushed), { must: 1.35, stretch: 1.15 }),
  ],
  async measure(arena, subject, options) {
    await flush(arena.servers, subject === flushed);
    try {
      return await measureSales(arena.floodgate, options);
    } finally {
      await flush(arena.servers, true);
    }
  },
};

async function flush({ redis, postgres }: Arena['servers'], on: boolean): Promise<void> {
  await inRedis(redis.url, (cache) => cache.config('SET', 'appendfsync', on ? 'everysec' : 'no'));
  await inPostgres(postgres.url, async (database) => {
    for (const setting of ['fsync', 'synchronous_commit'])
      await database.query(`ALTER SYSTEM SET ${setting} = ${on ? 'on' : 'off'}`);
    await database.query('SELECT pg_reload_conf()');
  });
}
