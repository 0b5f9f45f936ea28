import type { Database, Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { joinItemLanesSql } from '../sale/item-lanes-sql.js';

/** The units of one SKU of one merchant. */
export interface StockPosition {
  skuId: string;
  /** False: the SKU was never counted. Then it is assumed to have as many units as the merchant's sales offer. */
  counted: boolean;
  /** The last count, and the units that an outside warehouse has granted since. */
  units: number;
  /** Units of orders: those that are held, and those sold since the count. */
  taken: number;
  /** Units that should be on the shelf now. Paid units have left it. */
  onShelf: number;
  /** Unsold units of running sales, also those of later waves, and held units of sales that are over. */
  setAside: number;
  held: number;
  /** Units that the merchant's sales have sold or written off, ever. */
  gone: number;
  /** Units that no sale has set aside; negative if sales have set aside more units than there are. */
  free: number;
}

/** Merchant id of a count that names no merchant. Such a count belongs to the first merchant who offers the SKU. */
export const unknownMerchant = '';

interface Row {
  skuId: string;
  units: number | null;
  goneBefore: number;
  held: number;
  gone: number;
  promised: number;
  setAside: number;
}

/**
 * Calculates the stock of a SKU from its last count, the counters of the merchant's sales, and the totals of past ones.
 * Holding, selling and refunding units change the shelf and what is set aside by the same number, so orders never change `free`.
 */
@Injectable()
export class StockPositionStore {
  /** Locks the counts, so that two sales cannot set aside the same units. */
  async lock(tx: Transaction, merchantId: string, skuIds: readonly string[]): Promise<StockPosition[]> {
    await tx.query('SELECT FROM stock_count WHERE merchant_id = $1 AND sku_id = ANY($2) ORDER BY sku_id FOR UPDATE', [
      merchantId,
      skuIds,
    ]);
    return this.read(tx, merchantId, skuIds);
  }

  async read(from: Transaction | Database, merchantId: string, skuIds: readonly string[]): Promise<StockPosition[]> {
    // LATERAL looks up the sales of each SKU by an index; a plain join reads every item of a new sale.
    const rows = await from.query<Row>(
      `SELECT w.sku_id AS "skuId", c.units, coalesce(c.gone_before, 0)::float8 AS "goneBefore",
         t.held + past.held AS held, t.gone + past.gone AS gone, t.promised + past.allotment AS promised,
         t."setAside" + past.held AS "setAside"
       FROM (SELECT DISTINCT unnest($2::text[]) COLLATE "C" AS sku_id) AS w
       LEFT JOIN LATERAL (
         SELECT units, gone_before FROM stock_count WHERE merchant_id IN ($1, '${unknownMerchant}')
           AND sku_id = w.sku_id ORDER BY merchant_id DESC LIMIT 1) AS c ON true
       CROSS JOIN LATERAL (
         SELECT coalesce(sum(l.held), 0)::float8 AS held, coalesce(sum(l.sold + l.burned), 0)::float8 AS gone,
           coalesce(sum(l.allotment + later.units), 0)::float8 AS promised,
           coalesce(sum(CASE WHEN s.stock_freed THEN l.held ELSE l.allotment - l.sold - l.burned END + later.units),
             0)::float8 AS "setAside"
         FROM (SELECT * FROM sale_item WHERE sku_id = w.sku_id AND NOT is_totalled OFFSET 0) AS i
           CROSS JOIN LATERAL (SELECT stock_freed FROM sale WHERE sale_id = i.sale_id AND merchant_id = $1 OFFSET 0) AS s
           ${joinItemLanesSql}
           CROSS JOIN LATERAL (SELECT CASE WHEN l.lane = 0 AND NOT s.stock_freed THEN i.later_units ELSE 0 END AS units) AS later) AS t
       CROSS JOIN LATERAL (
         SELECT coalesce(sum(allotment), 0)::float8 AS allotment, coalesce(sum(held), 0)::float8 AS held,
           coalesce(sum(gone), 0)::float8 AS gone
         FROM stock_total WHERE merchant_id = $1 AND sku_id = w.sku_id) AS past
       ORDER BY w.sku_id`,
      [merchantId, skuIds],
    );
    return rows.map(positionOf);
  }

  /**
   * Moves the counters of a sale whose stock was freed into its SKUs' totals, so that {@link read} no longer visits it. No position
   * changes. Each SKU's earlier rows are merged on the way. The caller has locked the sale's lanes.
   */
  async addToTotals(tx: Transaction, saleId: string, merchantId: string): Promise<void> {
    const items = await tx.query<{ skuId: string }>('SELECT sku_id AS "skuId" FROM sale_item WHERE sale_id = $1', [
      saleId,
    ]);
    const skuIds = items.map(({ skuId }) => skuId);
    // Whoever marks these items as scarce holds the same locks.
    await this.lock(tx, merchantId, skuIds);
    await tx.query(
      `WITH marked AS (UPDATE sale SET is_totalled = true WHERE sale_id = $1),
         items AS (UPDATE sale_item SET is_totalled = true, scarce = false WHERE sale_id = $1 RETURNING item_id, sku_id),
         counters AS (UPDATE lane_item SET is_totalled = true WHERE sale_id = $1 AND NOT is_totalled
           RETURNING item_id, allotment, held, sold + burned AS gone),
         earlier AS (DELETE FROM stock_total WHERE id = ANY (ARRAY(
             SELECT id FROM stock_total WHERE merchant_id = $2 AND sku_id = ANY ($3) FOR UPDATE SKIP LOCKED))
           RETURNING sku_id, allotment, held, gone),
         -- Grouping both by item, instead of joining them, stays linear whatever the planner estimates.
         added AS (SELECT max(sku_id) AS sku_id, sum(allotment) AS allotment, sum(held) AS held, sum(gone) AS gone
           FROM (SELECT item_id, sku_id, 0 AS allotment, 0 AS held, 0 AS gone FROM items
             UNION ALL SELECT item_id, NULL, allotment, held, gone FROM counters) AS parts GROUP BY item_id
           -- A purge may have deleted the counters already.
           HAVING count(*) > 1)
       INSERT INTO stock_total (merchant_id, sku_id, allotment, held, gone)
       SELECT $2, sku_id, sum(allotment), sum(held), sum(gone)
       FROM (SELECT * FROM added UNION ALL SELECT * FROM earlier) AS parts GROUP BY sku_id`,
      [saleId, merchantId, skuIds],
    );
  }
}

/** Merges the totals of a purged sale's SKUs, to which each deleted counter has added a row. Totals of nothing are deleted. */
export async function compactTotals(tx: Transaction, saleId: string): Promise<void> {
  await tx.query(
    `WITH parts AS (DELETE FROM stock_total WHERE id = ANY (ARRAY(
         SELECT id FROM stock_total WHERE merchant_id = (SELECT merchant_id FROM sale WHERE sale_id = $1)
           AND sku_id = ANY (ARRAY(SELECT sku_id FROM sale_item WHERE sale_id = $1)) FOR UPDATE SKIP LOCKED))
       RETURNING merchant_id, sku_id, allotment, held, gone)
     INSERT INTO stock_total (merchant_id, sku_id, allotment, held, gone)
     SELECT merchant_id, sku_id, sum(allotment), sum(held), sum(gone) FROM parts GROUP BY merchant_id, sku_id
     HAVING (sum(allotment), sum(held), sum(gone)) <> (0, 0, 0)`,
    [saleId],
  );
}

/** A running sale has set its units aside; after its end, an order may take only units that no other sale has set aside. */
export const spareUnitsOf = (positions: readonly StockPosition[], stockFreed: boolean): Map<string, number> =>
  new Map(
    positions.map(({ skuId, counted, onShelf, held, free }) => [
      skuId,
      counted ? (stockFreed ? free : onShelf - held) : Infinity,
    ]),
  );

function positionOf({ skuId, units, goneBefore, held, gone, promised, setAside }: Row): StockPosition {
  const sold = gone - goneBefore;
  const onShelf = units === null ? setAside : units - sold;
  return {
    skuId,
    counted: units !== null,
    units: units ?? promised,
    taken: held + sold,
    onShelf,
    setAside,
    held,
    gone,
    free: onShelf - setAside,
  };
}
