import type { Migration } from '@floodgate/platform';

/** Finds the orders that late money has made, which do not count as unpaid reservations. */
export const indexLateOrders: Migration = {
  name: 'IndexLateOrders1776000076601',
  sql: 'CREATE INDEX reacquisition_of_new_order ON reacquisition (sale_id, new_rid)',
};
