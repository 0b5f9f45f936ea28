import type { Migration } from '@floodgate/platform';

/** Requests to an external warehouse, and its answers. */
export const addWarehouseBlocks: Migration = {
  name: 'AddWarehouseBlocks1765000003003',
  sql: `
      CREATE TABLE warehouse_block (
        -- Identifies the operation at the warehouse; stays the same when the request is repeated.
        operation_id text COLLATE "C" PRIMARY KEY,
        kind text NOT NULL CHECK (kind IN ('take', 'put-back')),
        sku_id text COLLATE "C" NOT NULL,
        units int NOT NULL CHECK (units > 0),
        state text NOT NULL DEFAULT 'WAITING' CHECK (state IN ('WAITING', 'DONE')),
        granted int CHECK (granted BETWEEN 0 AND units),
        attempts int NOT NULL DEFAULT 0,
        last_error text,
        next_attempt_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        asked_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        done_at timestamptz,
        CONSTRAINT done_has_answer CHECK ((state = 'DONE') = (granted IS NOT NULL))
      );
      CREATE INDEX warehouse_block_due ON warehouse_block (next_attempt_at) WHERE state = 'WAITING';
      CREATE INDEX warehouse_block_of_sku ON warehouse_block (sku_id);
    `,
};
