import type { Client } from 'pg';

import { inPostgres } from '@floodgate/local-platform/infra/in-servers.js';

const tableWithColumns = `SELECT format('%I.%I', table_schema, table_name) AS name FROM information_schema.columns
  WHERE table_schema = 'orders' AND column_name IN ('account_id', 'rank', 'allow_partial')
  GROUP BY table_schema, table_name HAVING count(*) = 3`;

/** The table of queue entries. Its name differs between releases, so it is recognised by its columns. */
export async function entryTableOf(database: Client): Promise<string> {
  const { rows } = await database.query<{ name: string }>(tableWithColumns);
  if (rows.length !== 1) throw new Error(`${rows.length} tables look like that of the queue entries`);
  return rows[0]!.name;
}

/** Otherwise the draw, or the emails to the losers, would fall into a later measurement. */
export async function deleteEntries(databaseUrl: string, saleId: string, type: 'queue' | 'raffle'): Promise<void> {
  await inPostgres(databaseUrl, async (database) => {
    const waiting =
      type === 'queue' ? `${await entryTableOf(database)} WHERE rid IS NULL AND` : 'orders.raffle_entry WHERE';
    await database.query(`DELETE FROM ${waiting} sale_id = $1`, [saleId]);
  });
}
