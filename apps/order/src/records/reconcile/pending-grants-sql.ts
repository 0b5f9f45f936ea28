/** How many grants of the sale `$1` have no order yet. Neither Redis nor the ledger may know of their units. */
export const pendingGrantsSql = `(SELECT count(*) FROM queue_grant g WHERE g.sale_id = $1
  AND NOT EXISTS (SELECT FROM orders o WHERE o.sale_id = g.sale_id AND o.rid = g.rid OFFSET 0))`;
