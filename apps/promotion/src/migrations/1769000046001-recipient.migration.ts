import type { Migration } from '@floodgate/platform';

/** What buyers are asked for after reserving. */
export const recipient: Migration = {
  name: 'Recipient1769000046001',
  sql: `ALTER TABLE sale ADD COLUMN recipient text NOT NULL DEFAULT 'none'`,
};
