import { changeRedisAllotments } from '../../stock/ledger/redis-allotments.js';
import type { OrderRow } from '../order/order-row.js';
import { plus } from '../order/refunded-units.js';
import type { SagaWork } from './purchase.js';

/**
 * Tells Redis about closed orders that return only some of their units, because the rest is written off or was freed by an
 * earlier refund. The ledger already has these entries. The orders and the smaller allotment travel in one message, or the
 * missing units could be sold in between.
 */
export async function syncWriteOffs({ tx, sync }: SagaWork, closed: readonly OrderRow[]): Promise<void> {
  for (const orders of Map.groupBy(closed, ({ lane }) => lane).values()) {
    const missing = orders.flatMap((order) => order.missing ?? []);
    const freedBefore = orders.flatMap((order) => order.refundedUnits?.freed ?? []);
    await sync.add(orders, await changeRedisAllotments(tx, orders[0]!, 'reduce', plus(missing, freedBefore)));
  }
}
