import type { Migration } from '@floodgate/platform';

/**
 * Postgres counts the values of growing tables again and again, also during the rush of a sale. With its default, it reads 30,000 rows each
 * time, which takes a quarter of a core for seconds. No frequent query needs such exact statistics, so 3,000 rows are enough
 * (300 times the target of 10).
 */
export const sampleFewerRows: Migration = {
  name: 'SampleFewerRows1768000028001',
  sql: `
    DO $$
    DECLARE of_table record;
    BEGIN
      FOR of_table IN
        SELECT attrelid::regclass AS name, string_agg(format('ALTER COLUMN %I SET STATISTICS 10', attname), ', ') AS changes
        FROM pg_attribute
        WHERE attrelid IN ('orders'::regclass, 'account_usage'::regclass, 'ledger_batch'::regclass, 'ledger_chain'::regclass, 'line_place'::regclass)
          AND attnum > 0 AND NOT attisdropped
        GROUP BY attrelid
      LOOP
        EXECUTE format('ALTER TABLE %s %s', of_table.name, of_table.changes);
      END LOOP;
    END $$`,
};
