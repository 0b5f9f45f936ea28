import type { Migration } from '@floodgate/platform';

/** A buyer can name the highest total of an order. The new columns have no default, so no row is written. */
export const addMaxTotals: Migration = {
  name: 'AddMaxTotals1798677000000',
  sql: `
    -- Only in an order that was refused because it would have cost more.
    ALTER TABLE orders ADD COLUMN max_total bigint;
    ALTER TABLE wish ADD COLUMN max_total bigint;
    -- An earlier release changes the item of an entry without its total, so the total names its item.
    ALTER TABLE raffle_entry ADD COLUMN max_total bigint, ADD COLUMN max_total_item_id text COLLATE "C"`,
};
