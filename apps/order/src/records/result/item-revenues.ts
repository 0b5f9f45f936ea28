import type { View } from '@floodgate/contracts';
import type { Database } from '@floodgate/platform';
import { soldStatesSql } from '../../purchase/order/order-transitions.js';
import { refundedUnitsSql } from '../../purchase/order/refunded-units.js';
import { unitPriceSql } from '../../stock/offer/offer-sql.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';

type ItemRevenue = Pick<View.Schema<'ResultItem'>, 'skuId' | 'revenue'>;

/** By item, what the units that buyers keep have cost. Each order counts at its own price, because prices can change during a sale. */
export async function readItemRevenues(
  from: Database,
  { saleId, currency }: SaleCopy,
): Promise<Map<string, ItemRevenue>> {
  const rows = await from.query<{ itemId: string; skuId: string; amount: number }>(
    `SELECT s.item_id AS "itemId", s.sku_id AS "skuId", coalesce(sold.amount, 0)::bigint AS amount FROM sale_item s
     LEFT JOIN (
       SELECT i."itemId" AS item_id,
         sum((i.quantity - greatest(${refundedUnitsSql('i."itemId"')}, m.refunded)) * ${unitPriceSql('o', 'i."itemId"')}) AS amount
       FROM orders o CROSS JOIN LATERAL jsonb_to_recordset(o.items) AS i ("itemId" text, quantity int)
       LEFT JOIN (SELECT rid, item_id, sum(quantity) AS refunded FROM move WHERE sale_id = $1 AND cause = 'refund' GROUP BY 1, 2) AS m
         ON m.rid = o.rid AND m.item_id = i."itemId"
       WHERE o.sale_id = $1 AND o.state IN ${soldStatesSql} GROUP BY 1
     ) AS sold USING (item_id) WHERE s.sale_id = $1`,
    [saleId],
  );
  return new Map(rows.map(({ itemId, skuId, amount }) => [itemId, { skuId, revenue: { amount, currency } }]));
}
