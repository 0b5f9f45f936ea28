import type { Migration } from '@floodgate/platform';

/** Who gets units that come back. */
export const returns: Migration = {
  name: 'Returns1769000045002',
  sql: `ALTER TABLE sale ADD COLUMN returns text NOT NULL DEFAULT 'line'`,
};
