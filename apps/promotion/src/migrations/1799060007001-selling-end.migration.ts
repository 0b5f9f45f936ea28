import type { Migration } from '@floodgate/platform';

/** When the order service ended a sale's selling, and the units that a copy expects from its original. */
export const sellingEnd: Migration = {
  name: 'SellingEnd1799060007001',
  sql: 'ALTER TABLE sale ADD COLUMN selling_ended_at timestamptz, ADD COLUMN remaining_stock jsonb',
};
