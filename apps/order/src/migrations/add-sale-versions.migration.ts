import type { Migration } from '@floodgate/platform';

/** The versions of a sale's times and prices (sale-versions.ts). Null for the sales whose times and prices never change. */
export const addSaleVersions: Migration = {
  name: 'AddSaleVersions1769000045011',
  sql: 'ALTER TABLE sale ADD COLUMN versions jsonb',
};
