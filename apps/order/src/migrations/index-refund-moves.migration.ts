import type { Migration } from '@floodgate/platform';

/** Finds a sale's refunds by item without reading its parcels. The list of sales needs them. */
export const indexRefundMoves: Migration = {
  name: 'IndexRefundMoves1776000076602',
  sql: `CREATE INDEX move_of_refund ON move (sale_id) WHERE cause = 'refund'`,
};
