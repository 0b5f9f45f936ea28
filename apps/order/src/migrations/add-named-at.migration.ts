import type { Migration } from '@floodgate/platform';

/** Each table has its own migration, so that neither stays locked while the other one is busy. */
export const addOrderNamedAt: Migration = {
  name: 'AddOrderNamedAt1799060011000',
  sql: `
    ALTER TABLE orders ADD COLUMN named_at timestamptz;
    COMMENT ON COLUMN orders.named_at IS 'The items have the titles, options and images of this time. Null: those of the offer.'`,
};

export const addGrantNamedAt: Migration = {
  name: 'AddGrantNamedAt1799060011001',
  sql: `
    ALTER TABLE queue_grant ADD COLUMN named_at_ms bigint;
    COMMENT ON COLUMN queue_grant.named_at_ms IS 'Becomes orders.named_at. Null unless an item was renamed while its buyer waited.'`,
};
