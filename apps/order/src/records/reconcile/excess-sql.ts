import { passesSql } from '../../stock/stock-change/passes-sql.js';

/**
 * Units that buyers have, although the ledger does not keep them for these buyers. At a pickup, held units leave just
 * before they are sold.
 */
const freedUnitsSql = `
  SELECT rid, item_id, sum(gone) - sum(kept) AS units FROM (
    SELECT rid, item_id, CASE kind WHEN 'out' THEN quantity ELSE -quantity END, 0 FROM order_move WHERE sale_id = $1 AND kind <> 'dropped'
    UNION ALL SELECT operation_id, item_id, 0, CASE entry WHEN 'HOLD' THEN quantity ELSE -quantity END FROM ledger
      WHERE sale_id = $1 AND entry IN ('HOLD', 'RELEASE') AND EXISTS (SELECT FROM order_move WHERE sale_id = $1 AND kind = 'out')
  ) AS parts (rid, item_id, gone, kept) GROUP BY 1, 2 HAVING sum(gone) > greatest(0, sum(kept))`;

/**
 * Finds the histories of the sale `$1` in which ledger and orders agree, but more units exist than were put in. Each row has the number of
 * these units, and a text for people.
 */
export const excessSql = `
  SELECT units::int, format('%s: the buyer has %s units of %s that the ledger has freed', rid, units, item_id) AS text
  FROM (${freedUnitsSql}) AS freed
  UNION ALL SELECT units + "unitsThere", format('%s: %s more units entered a session than left the one before it (%s)',
    "operationId", units + "unitsThere", "otherSaleId")
    FROM (${passesSql}) AS passes WHERE units + "unitsThere" > 0
  LIMIT 1000`;
