import type { ResponseOf } from '@floodgate/contracts';
import type { Database, Transaction } from '@floodgate/platform';
import { earlierRefundsSql } from './earlier-refunds-sql.js';

/** What became of the units that were offered: `units` is the sum of the others. */
export type Units = Record<'units' | 'sold' | 'held' | 'left' | 'writtenOff' | 'passedOn', number>;
export type ItemUnits = Units & { itemId: string };

/**
 * The {@link ItemUnits} of a sale, with `item_no`, `later_units` and `pulled_by`. Units that an earlier release has passed on stay in `quota` until `passed_out` has them.
 * @param saleId SQL
 */
const itemUnitsSql = (saleId: string): string => `(
  SELECT i.item_no, i.later_units, i.pulled_by, i.item_id AS "itemId", i.quota + i.passed_out AS units, coalesce(l.sold, 0) - coalesce(r.units, 0) AS sold,
    coalesce(l.held, 0) AS held, greatest(0, i.quota + i.passed_out - i.passed_on - coalesce(l.held + l.sold + l.burned, 0)) AS "left",
    coalesce(l.burned, 0) + coalesce(r.units, 0) AS "writtenOff", i.passed_on AS "passedOn"
  FROM sale_item i
  LEFT JOIN (SELECT item_id, sum(held)::int AS held, sum(sold)::int AS sold, sum(burned)::int AS burned
    FROM lane_item WHERE sale_id = ${saleId} GROUP BY 1) AS l USING (item_id)
  LEFT JOIN ${earlierRefundsSql(saleId)} AS r USING (item_id) WHERE i.sale_id = ${saleId})`;

const names = ['units', 'sold', 'held', 'left', 'writtenOff', 'passedOn'] as const satisfies (keyof Units)[];

/**
 * The {@link Units} of all items together, as JSON.
 * @param saleId SQL
 */
export const saleUnitsSql = (saleId: string): string =>
  `(SELECT json_build_object(${names.map((name) => `'${name}', coalesce(sum(u."${name}"), 0)`).join(', ')})
     FROM ${itemUnitsSql(saleId)} AS u)`;

/** In the order of the sale's items. */
export function readItemUnits(from: Database | Transaction, saleId: string): Promise<ItemUnits[]> {
  const columns = names.map((name) => `"${name}"`).join(', ');
  return from.query<ItemUnits>(`SELECT "itemId", ${columns} FROM ${itemUnitsSql('$1')} AS u ORDER BY item_no`, [
    saleId,
  ]);
}

/** The merchant still has the units of waves that have not come, so they count as left here. No copy may sell those of a pulled item. */
export function readUnitsLeft(from: Database, saleId: string): Promise<ResponseOf<'count-units'>['items']> {
  return from.query(
    `SELECT "itemId", sold, held, CASE WHEN pulled_by IS NULL THEN "left" + later_units ELSE 0 END AS "left"
     FROM ${itemUnitsSql('$1')} AS u`,
    [saleId],
  );
}
