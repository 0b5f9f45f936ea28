import type { Migration } from '@floodgate/platform';

/** Exports rest by the order service's load, so they don't need to know when sales open. */
export const dropOpening: Migration = {
  name: 'DropOpening1799216444620',
  sql: 'ALTER TABLE sale_recipient DROP COLUMN opens_at',
};
