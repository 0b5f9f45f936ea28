import type { Migration } from '@floodgate/platform';

/** Whether buyers of a sale can try again after a declined payment. */
export const afterDecline: Migration = {
  name: 'AfterDecline1767000020002',
  sql: `ALTER TABLE sale ADD COLUMN after_decline text NOT NULL DEFAULT 'release'`,
};
