import { soldStatesSql } from '../../purchase/order/order-transitions.js';
import { refundedUnitsSql } from '../../purchase/order/refunded-units.js';

/**
 * By `item_id`, the `units` that earlier releases have refunded by item, or whose refund a shop has yet to report.
 * The ledger has them as sold until their order ends, and then
 * writes them off. No buyer keeps them and none can buy them, so they are shown as written off at once.
 * @param saleId SQL
 */
export const earlierRefundsSql = (saleId: string): string => `(
  SELECT m.item_id, sum(greatest(0, m.units - ${refundedUnitsSql('m.item_id')}))::int AS units
  FROM (SELECT rid, item_id, sum(quantity) AS units FROM move WHERE sale_id = ${saleId} AND cause = 'refund' GROUP BY 1, 2) AS m
  JOIN LATERAL (SELECT * FROM orders WHERE sale_id = ${saleId} AND rid = m.rid OFFSET 0) AS o ON o.state IN ${soldStatesSql} GROUP BY 1)`;
