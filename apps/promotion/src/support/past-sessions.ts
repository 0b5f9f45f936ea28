import type { Database } from '@floodgate/platform';

/**
 * Gives a session this many predecessors that were armed and have closed: one every 8 hours, each taking the leftovers of the one before.
 * They are named `past-<saleId>-<n>`, and number 1 is the latest.
 */
export async function addPastSessions(database: Database, saleId: string, count: number): Promise<void> {
  const columns = await database.query<{ name: string }>(
    "SELECT attname::text AS name FROM pg_attribute WHERE attrelid = 'sale'::regclass AND attnum > 0 AND NOT attisdropped AND attidentity = ''",
  );
  const names = columns.map(({ name }) => name).join();
  await database.query(
    `INSERT INTO sale (${names}) SELECT ${names} FROM (
       SELECT past.* FROM sale, generate_series(1, $2::int) AS n, jsonb_populate_record(sale, jsonb_build_object(
         'id', 'past-' || id || '-' || n, 'state', 'ARMED', 'arm_asks', 1, 'archived', true, 'request_key', NULL,
         'opens_at', now() - n * interval '8 hours', 'closes_at', now() - n * interval '8 hours' + interval '1 hour',
         'more_terms', more_terms || jsonb_build_object('leftoversFrom', CASE WHEN n < $2 THEN 'past-' || id || '-' || n + 1 END))) AS past
       WHERE sale.id = $1) AS sessions`,
    [saleId, count],
  );
  await database.query('ANALYZE sale');
}
