import type { Migration } from '@floodgate/platform';

/**
 * Units that a sale releases after its opening. `quota` of an item contains only those that were released.
 */
export const addWaves: Migration = {
  name: 'AddWaves1769000033001',
  sql: `
      ALTER TABLE sale_item
        -- [{ number, afterMs, units }], as the merchant has planned them. Null: all units are there from the opening.
        ADD COLUMN later_waves jsonb,
        -- When they were added, in epoch milliseconds. The next wave stands at this array's length.
        ADD COLUMN waves_added_at_ms float8[] NOT NULL DEFAULT '{}',
        -- The units of the waves that are still to come.
        ADD COLUMN later_units int NOT NULL DEFAULT 0 CHECK (later_units >= 0);
      CREATE INDEX sale_item_with_later_units ON sale_item (sale_id) WHERE later_units > 0`,
};
