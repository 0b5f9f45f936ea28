import type { Migration } from '@floodgate/platform';

/** A merchant's own names for its sales and activities, by which a program finds them again. */
export const references: Migration = {
  name: 'References1799183945569',
  sql: [
    'ALTER TABLE activity ADD COLUMN merchant_id text, ADD COLUMN reference text',
    'CREATE UNIQUE INDEX activity_by_reference ON activity (merchant_id, reference) WHERE reference IS NOT NULL',
    'ALTER TABLE sale ADD COLUMN reference text',
    'CREATE UNIQUE INDEX sale_by_reference ON sale (merchant_id, reference) WHERE reference IS NOT NULL',
  ],
};
