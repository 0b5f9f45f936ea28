import type { Migration } from '@floodgate/platform';

/** The limit of a product over all its variants. The variants have the same `product_no`; items without such a limit have none. */
export const addProductLimits: Migration = {
  name: 'AddProductLimits1777000077201',
  sql: 'ALTER TABLE sale_item ADD COLUMN product_no int, ADD COLUMN product_limit int',
};
