import type { Migration } from '@floodgate/platform';

/** Until when the units of a sale are kept for buyers who pay when they collect them. Null: buyers pay online. */
export const addCollectBy: Migration = {
  name: 'AddCollectBy1770000047001',
  sql: 'ALTER TABLE sale ADD COLUMN collect_by timestamptz',
};
