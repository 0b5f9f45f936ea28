import type { Migration } from '@floodgate/platform';

/** The counters of waiting entries leave out excluded ones, and a sale's overview must count those without reading its whole queue. */
export const indexExcludedEntries: Migration = {
  name: 'IndexExcludedEntries1799185391755',
  sql: `CREATE INDEX queue_entry_excluded ON queue_entry (sale_id) WHERE rid IS NULL AND skip_reason = 'excluded'`,
};
