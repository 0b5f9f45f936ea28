/**
 * The units that passed between the sale `$1` and other sessions, by the ledgers of both. `units` and `unitsThere` are positive where the
 * units arrived, so their sum must be 0. `unitsThere` is null if the other session was purged, or if a pass of an earlier release
 * is still being booked.
 */
export const passesSql = `
  WITH pass AS (
    SELECT c.rid, CASE c.sale_id WHEN $1 THEN c.other_sale_id ELSE c.sale_id END AS other,
      EXISTS (SELECT FROM sale_item WHERE sale_id = c.other_sale_id AND passed_on > passed_out) AS is_under_way
    FROM stock_change c WHERE c.other_sale_id IS NOT NULL AND c.delta > 0 AND c.state = 'BOOKED' AND $1 IN (c.sale_id, c.other_sale_id)),
  booked AS MATERIALIZED (
    SELECT s.sale_id, split_part(e.operation_id, '#', 1) AS rid,
      sum(CASE e.entry WHEN 'STOCK_IN' THEN e.quantity ELSE -e.quantity END) AS units
    FROM (SELECT other FROM pass UNION SELECT $1 FROM pass) AS s (sale_id)
    JOIN LATERAL (SELECT * FROM ledger WHERE sale_id = s.sale_id AND entry IN ('STOCK_IN', 'STOCK_OUT') OFFSET 0) AS e
      ON true GROUP BY 1, 2)
  SELECT p.rid AS "operationId", p.other AS "otherSaleId", coalesce(here.units, 0)::int AS units,
    CASE WHEN NOT p.is_under_way
      AND NOT EXISTS (SELECT FROM sale_purge WHERE sale_id = p.other) THEN coalesce(there.units,
      0)::int END AS "unitsThere"
  FROM pass p LEFT JOIN booked here ON here.sale_id = $1 AND here.rid = p.rid
  LEFT JOIN booked there ON there.sale_id = p.other AND there.rid = p.rid
  ORDER BY p.rid`;
