import type { Migration } from '@floodgate/platform';

const accountKey = `CASE WHEN account_id LIKE '_%@%' THEN lower(account_id COLLATE "C") ELSE account_id END`;

/**
 * While its statistics say that the table is empty, Postgres finds the primary key as good as these indexes, and would then read the
 * whole queue for each buyer. With these expressions, a look-up can't use any other index.
 */
export const indexEntrantKeys: Migration = {
  name: 'IndexEntrantKeys1799415000003',
  sql: [
    'DROP INDEX queue_entry_of_key, queue_entry_with_order',
    `CREATE UNIQUE INDEX queue_entry_of_key ON queue_entry ((sale_id || ' ' || coalesce(person, ${accountKey}))) WHERE rid IS NULL`,
    `CREATE INDEX queue_entry_with_order ON queue_entry ((sale_id || ''), (${accountKey})) WHERE rid IS NOT NULL`,
  ],
};
