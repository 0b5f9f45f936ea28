import type { EndCause } from '@floodgate/contracts';
import type { OrderRow } from './order.row.js';
import { causeOf } from './order.transitions.js';

/** The ends of an unpaid order that a hoarder can bring about. The platform, staff or a partner cause all others. */
const buyersCauses: readonly (EndCause | null)[] = [
  'payment-timeout',
  'payment-declined',
  'cancelled-by-buyer',
  'not-collected',
];

/** Whether the buyer has let the order end without paying. */
export function isAbandoned(order: OrderRow): boolean {
  // A buyer cannot pay an order that is stuck, and may well give up on it.
  const wasStuck = order.payBy === null && order.version > 1;
  return order.paidAt === null && !wasStuck && buyersCauses.includes(causeOf(order));
}

/** An order on its way to Redis. Without `isCounted`, Redis stops counting it as unpaid when it ends. */
export interface CountedOrder extends OrderRow {
  /** Its sale limits unpaid reservations, and staff have not forgiven it. */
  isCounted?: boolean;
}

/** `isCounted` of `orders` with the alias o. */
export const isCountedSql = `(EXISTS (SELECT FROM sale WHERE sale_id = o.sale_id AND unpaid_max IS NOT NULL)
  AND NOT EXISTS (SELECT FROM forgiven_order f WHERE f.sale_id = o.sale_id AND f.rid = o.rid))`;
