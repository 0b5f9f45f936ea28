import type { Migration } from '@floodgate/platform';

/**
 * A provider's page gets the buyer's language and mail address. Existing payments get neither, because their providers
 * know them without.
 */
export const addPayers: Migration = {
  name: 'AddPayers1780000080101',
  sql: 'ALTER TABLE payment ADD COLUMN language text, ADD COLUMN mail text',
};
