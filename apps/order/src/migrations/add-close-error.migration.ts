import type { Migration } from '@floodgate/platform';

/** The error of the last try to close an order, for the operator. */
export const addCloseError: Migration = {
  name: 'AddCloseError1765000005001',
  sql: 'ALTER TABLE orders ADD COLUMN close_error text',
};
