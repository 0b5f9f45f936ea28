import { setTimeout as pause } from 'node:timers/promises';

import type { Database } from '@floodgate/platform';

/** Returns the figures of a measurement that has ended. */
type ReadFigures = (operations: number) => Promise<Record<string, number>>;

const sampleMs = 100;
const waitsSql = `SELECT coalesce(wait_event_type || ' ' || wait_event, 'CPU') AS wait FROM pg_stat_activity
  WHERE datname = current_database() AND backend_type = 'client backend' AND state <> 'idle' AND pid <> pg_backend_pid()`;

/** Begins to count the bytes of the write-ahead log, and to sample what transactions wait for. */
export async function watchPostgres(database: Database): Promise<ReadFigures> {
  const logBytes = async (): Promise<number> =>
    (await database.query<{ bytes: number }>(`SELECT (pg_current_wal_insert_lsn() - '0/0')::float8 AS bytes`))[0]!
      .bytes;
  const before = await logBytes();
  const samples: { wait: string }[] = [];
  const stopped = new AbortController();
  const sampling = (async () => {
    while (!stopped.signal.aborted) {
      samples.push(...(await database.query<{ wait: string }>({ name: 'waits', text: waitsSql })));
      await pause(sampleMs);
    }
  })();
  return async (operations) => {
    stopped.abort();
    await sampling;
    const percentOf = (pattern: RegExp): number =>
      (100 * samples.filter(({ wait }) => pattern.test(wait)).length) / samples.length;
    return {
      'bytes of the log': ((await logBytes()) - before) / operations,
      'running, or waiting for a core, %': percentOf(/^CPU/),
      'waiting for the service, %': percentOf(/^Client/),
      'waiting for the log, %': percentOf(/ WAL/i),
      'waiting for other files, %': percentOf(/^IO (?!WAL)/i),
      'waiting for locks of rows and tables, %': percentOf(/^Lock/),
      'waiting for pages in memory, %': percentOf(/^LWLock (?!WAL)/i),
    };
  };
}
