import type { Migration } from '@floodgate/platform';

/** Sales whose buyers pay when they collect the goods. */
export const addPickup: Migration = {
  name: 'AddPickup1770000047301',
  // Until when units are kept for their buyers, in epoch milliseconds. Null: buyers pay online.
  sql: 'ALTER TABLE sale ADD COLUMN collect_by_ms bigint',
};
