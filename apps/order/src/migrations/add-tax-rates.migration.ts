import type { Migration } from '@floodgate/platform';

/** The tax rates of items. They never change after the sale was copied, so orders need no copy of them. */
export const addTaxRates: Migration = {
  name: 'AddTaxRates1775000066301',
  // In percent, included in the price. Null: the sale says nothing about the tax of this item.
  sql: 'ALTER TABLE sale_item ADD COLUMN tax_rate float8',
};
