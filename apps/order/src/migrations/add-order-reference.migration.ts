import type { Migration } from '@floodgate/platform';

/** The shop's own reference to an order, such as the number of the order in its own system. */
export const addOrderReference: Migration = {
  name: 'AddOrderReference1767000021001',
  sql: 'ALTER TABLE orders ADD COLUMN reference text',
};
