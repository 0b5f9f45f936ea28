import { availableParallelism } from 'node:os';
import { inPostgres } from '@floodgate/local-platform/infra/in-servers.js';

import { pinned } from '../pinned.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';

/** The tables that a round has changed much. The others keep their statistics, as they would with autovacuum. */
const changedTables = 'SELECT relid::regclass::text AS name FROM pg_stat_user_tables WHERE n_mod_since_analyze >= 1000';

/**
 * Measures with both versions and their servers on one core, so that whatever slows that core down slows both. The load generator and
 * the payment providers get another core, if there is one. Autovacuum is off meanwhile, because it would hit the versions in different
 * rounds: call {@link tidyUp} after each.
 */
export async function onOneCore<T>(versions: readonly FloodgateSubject[], measure: () => Promise<T>): Promise<T> {
  const pids = versions.flatMap(({ roots }) => Object.values(roots));
  const providers = versions.map(({ providerPid }) => providerPid);
  await Promise.all(versions.map((version) => setAutovacuum(version, 'off')));
  const measured = await (availableParallelism() > 1
    ? pinned(Object.fromEntries(pids.entries()), measure, providers)
    : measure());
  await Promise.all(versions.map((version) => setAutovacuum(version, 'on')));
  return measured;
}

/** Closes the sales of a round, and vacuums its tables, so that this work does not fall into a later round. */
export async function tidyUp(version: FloodgateSubject): Promise<void> {
  await version.closeOffered();
  await inPostgres(version.servers.postgres.url, async (database) => {
    const { rows } = await database.query<{ name: string }>(changedTables);
    for (const { name } of rows) await database.query(`VACUUM (ANALYZE) ${name}`);
  });
}

async function setAutovacuum({ servers }: FloodgateSubject, state: 'on' | 'off'): Promise<void> {
  await inPostgres(servers.postgres.url, async (database) => {
    await database.query(`ALTER SYSTEM SET autovacuum = ${state}`);
    await database.query('SELECT pg_reload_conf()');
  });
}
