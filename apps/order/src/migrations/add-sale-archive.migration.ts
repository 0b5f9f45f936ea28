import type { Migration } from '@floodgate/platform';

/**
 * Sales that have left Redis, each with the result of its last comparison. The jobs that run every few seconds find the
 * other sales by index, so their cost does not grow with the number of sales on record.
 */
export const addSaleArchive: Migration = {
  name: 'AddSaleArchive1768000023031',
  sql: `
      -- ended_at_ms: when an operator closed or withdrew the sale; null if it ended by the clock.
      -- archive_next_at: when the job may try again, so that a sale that cannot be archived yet does not stop the others.
      ALTER TABLE sale ADD COLUMN ended_at_ms bigint, ADD COLUMN archived_at timestamptz,
        ADD COLUMN archive_next_at timestamptz NOT NULL DEFAULT '-infinity';
      CREATE INDEX sale_in_redis ON sale (closes_at_ms) WHERE archived_at IS NULL;
      CREATE INDEX sale_being_withdrawn ON sale (sale_id) WHERE state = 'WITHDRAWN' AND NOT withdrawal_done;
      CREATE TABLE sale_archive (
        sale_id text COLLATE "C" PRIMARY KEY REFERENCES sale,
        -- What the last comparison read from Redis.
        redis jsonb NOT NULL,
        -- Null until Redis has deleted the keys.
        removed_at timestamptz
      );
      CREATE INDEX sale_archive_to_remove ON sale_archive (sale_id) WHERE removed_at IS NULL;
    `,
};
