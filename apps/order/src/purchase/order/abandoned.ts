import type { EndCause, SyncRow } from '@floodgate/contracts';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import type { OrderRow } from './order-row.js';
import { causeOf, isSettled, wasStuck } from './order-transitions.js';

/** The ends of an unpaid order that a hoarder can bring about. The platform, staff or a partner cause all others. */
const buyersCauses: readonly (EndCause | null)[] = [
  'payment-timeout',
  'payment-declined',
  'cancelled-by-buyer',
  'not-collected',
];

/** An order with what the limit of unpaid reservations must know of it. */
export interface CountedOrder extends OrderRow {
  /** False: it was forgiven, or late money has made it and the earlier order counts. Null or absent: no limit applies. */
  isCounted?: boolean | null;
  isPickup?: boolean | null;
}

/** The fields of {@link CountedOrder}, for `orders` with the alias o. An order for which money was paid costs no look-up. */
export const countedColumns = `
  CASE WHEN o.paid_at IS NULL OR o.amount = 0 THEN (
    SELECT NOT EXISTS (SELECT FROM forgiven_order f WHERE f.sale_id = o.sale_id AND f.rid = o.rid)
      AND NOT EXISTS (SELECT FROM reacquisition q WHERE q.sale_id = o.sale_id AND q.new_rid = o.rid)
    FROM sale WHERE sale_id = o.sale_id AND unpaid_max IS NOT NULL) END AS "isCounted",
  CASE WHEN o.amount = 0 THEN (SELECT collect_by_ms IS NOT NULL FROM sale WHERE sale_id = o.sale_id) END AS "isPickup"`;

/** The same without a statement. It need not find exempt orders: Redis knows them, or will, and never counts them again. */
export const countedIn = (sale: SaleCopy, orders: readonly OrderRow[]): readonly CountedOrder[] =>
  sale.unpaidMax === null
    ? orders
    : orders.map((order) => ({ ...order, isCounted: true, isPickup: sale.collectByMs !== null }));

/** Whether the buyer has let the order end without paying, or without collecting free goods. */
export function isAbandoned(order: OrderRow): boolean {
  if (order.paidAt !== null) return order.amount === 0 && causeOf(order) === 'not-collected';
  // A buyer cannot pay an order that is stuck, and may well give up on it.
  return !wasStuck(order) && buyersCauses.includes(causeOf(order));
}

/** Whether the order counts for the limit. A free order is PAID at once, so a free pickup counts until it is handed over. */
export function countsAsUnpaid(order: CountedOrder): boolean {
  const isFreePickup = order.state === 'PAID' && order.amount === 0 && order.isPickup === true;
  return order.isCounted === true && (!isSettled(order.state) || isFreePickup || isAbandoned(order));
}

/** Tells Redis where the count differs from its default, which is that an order counts until it is settled. */
export function unpaidFields(order: CountedOrder): Pick<SyncRow, 'abandoned' | 'countsAsUnpaid'> {
  if (typeof order.isCounted !== 'boolean') return {};
  if (order.isCounted && isAbandoned(order)) return { abandoned: true };
  const counts = countsAsUnpaid(order);
  return counts === !isSettled(order.state) ? {} : { countsAsUnpaid: counts };
}
