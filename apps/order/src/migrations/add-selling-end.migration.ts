import type { Migration } from '@floodgate/platform';

/** When the merchant wants the waitlist to end, when the selling has ended, and whether a copy has taken the unsold units. */
export const addSellingEnd: Migration = {
  name: 'AddSellingEnd1799060007000',
  sql: [
    `ALTER TABLE sale ADD COLUMN waitlist_ends_at_ms bigint, ADD COLUMN selling_ended_at_ms bigint,
      ADD COLUMN stock_handed_over boolean NOT NULL DEFAULT false`,
    // Shops need no events about sales that are long over.
    'UPDATE sale SET selling_ended_at_ms = extract(epoch FROM archived_at) * 1000 WHERE archived_at IS NOT NULL',
    'CREATE INDEX sale_still_selling ON sale (closes_at_ms) WHERE stock_freed AND selling_ended_at_ms IS NULL',
  ],
};
