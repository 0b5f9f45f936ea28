import type { Migration } from '@floodgate/platform';

/**
 * The messages about a batch of orders are long and repetitive. Compressed with LZ4, they cost a third less than plain
 * ones, because less is written. Postgres's own method is too slow for this, so messages stay plain if the server does
 * not have LZ4.
 */
export const compressOutbox: Migration = {
  name: 'CompressOutbox1768000028002',
  sql: `
      DO $$ BEGIN
        -- As text, because Postgres before 14 does not know these words.
        EXECUTE 'ALTER TABLE outbox ALTER COLUMN body SET COMPRESSION lz4, ALTER COLUMN body SET STORAGE EXTENDED';
      EXCEPTION WHEN feature_not_supported OR syntax_error THEN NULL;
      END $$`,
};
