import type { ItemSupply } from '@floodgate/contracts';
import type { Database, Transaction } from '@floodgate/platform';
import type { InventoryStore } from '../../stock/inventory/inventory.store.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';

type SupplyRow = Omit<ItemSupply, 'leftoversAtMs'> & {
  skuId: string;
  scarce: boolean;
  granted: number;
  dueAtMs: number | null;
};

/** The units that waiting entries can hope for, in the sale's order of items. It locks no lane, so it doesn't hold up orders. */
export async function readSupply(tx: Transaction, sale: SaleCopy, inventory: InventoryStore): Promise<ItemSupply[]> {
  const rows = await tx.query<SupplyRow>({
    name: 'queue-supply',
    text: supplySql,
    values: [sale.saleId, sale.opensAtMs, sale.closesAtMs],
  });
  const doubtful = new Set(
    rows.flatMap(({ skuId, scarce, free }) => (free > 0 && (scarce || sale.stockFreed) ? skuId : [])),
  );
  const spare = doubtful.size > 0 ? await inventory.spare(tx, sale, [...doubtful]) : null;
  return rows.map(({ skuId, scarce: _, granted, dueAtMs, ...item }) => ({
    ...item,
    ...(dueAtMs !== null &&
      !sale.stockFreed && { leftoversAtMs: dueAtMs, nextWaveAtMs: Math.min(dueAtMs, item.nextWaveAtMs ?? Infinity) }),
    free: Math.max(0, Math.min(item.free, spare?.get(skuId) ?? Infinity) - granted),
    // Orders that are paid at pickup don't expire while the queue is served.
    unpaid: sale.collectByMs === null ? item.unpaid + granted : 0,
  }));
}

/** The items whose unpaid orders are all due after the queue has ended, so that nobody can wait for them. Pages get this as `dueAfterClose`. */
export async function readLateItems(
  database: Database,
  saleId: string,
  items: readonly { itemId: string }[],
  servedUntilMs: number,
): Promise<Set<string>> {
  const values = [saleId, items.map(({ itemId }) => itemId), new Date(servedUntilMs)];
  return new Set((await database.query<{ itemId: string }>(lateItemsSql, values)).map(({ itemId }) => itemId));
}

const unpaidOrderSql = `
SELECT FROM orders WHERE sale_id = $1 AND state = 'PENDING' AND items @> jsonb_build_array(jsonb_build_object('itemId', item_id))`;

const lateItemsSql = `
SELECT item_id AS "itemId" FROM unnest($2::text[]) AS item_id
WHERE CASE WHEN EXISTS (${unpaidOrderSql} AND pay_by >= $3) THEN NOT EXISTS (${unpaidOrderSql} AND pay_by < $3) END`;

/** A grant briefly outlives the creation of its order, which the ledger already counts. An item that staff pulled or cut to zero hasn't sold out. */
const supplySql = `
SELECT item_id AS "itemId", sku_id AS "skuId", scarce, free, unpaid, coalesce(granted, 0) AS granted, waves.*,
  leftovers_at_ms::float8 AS "dueAtMs"
FROM sale_item i
JOIN (SELECT item_id, sum(allotment - held - sold - burned) AS free, sum(held) AS unpaid
  FROM lane_item WHERE sale_id = $1 GROUP BY 1) AS ledger USING (item_id)
LEFT JOIN (SELECT item ->> 'itemId' AS item_id, sum((item ->> 'quantity')::int) AS granted
  FROM queue_grant g, jsonb_array_elements(g.items) AS item
  WHERE sale_id = $1 AND NOT EXISTS (SELECT FROM orders WHERE sale_id = g.sale_id AND rid = g.rid OFFSET 0) GROUP BY 1) AS grants USING (item_id),
LATERAL (SELECT coalesce(sum((wave ->> 'units')::int), 0) AS "inWaves", $2::bigint + min((wave ->> 'afterMs')::bigint) AS "nextWaveAtMs"
  FROM jsonb_array_elements(later_waves) WITH ORDINALITY AS later (wave, nth)
  WHERE nth > cardinality(waves_added_at_ms) AND $2::bigint + (wave ->> 'afterMs')::bigint < $3) AS waves
WHERE i.sale_id = $1 AND (quota + later_units > 0 OR leftovers_at_ms IS NOT NULL) AND pulled_by IS NULL ORDER BY item_no`;
