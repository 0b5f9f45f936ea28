import type { Migration } from '@floodgate/platform';

/** Finds the recipients whose hashes lack the mark of the current form. A job hashes them again, and the index is then empty. */
export const rehash: Migration = {
  name: 'Rehash1772000059420',
  sql: 'CREATE INDEX recipient_to_rehash ON recipient (rid) WHERE sealed IS NOT NULL AND released_at IS NULL AND 2 <> ALL (hashes)',
};
