import type { EndCause } from '@floodgate/contracts';
import type { Order } from './order.js';

/** A table, because a newer server may send a cause that this page doesn't know. */
const causes: Record<EndCause, true> = {
  'payment-timeout': true,
  'payment-declined': true,
  'cancelled-by-buyer': true,
  'out-of-inventory': true,
  'order-rejected': true,
  'sale-withdrawn': true,
  'cancelled-by-staff': true,
  'buyer-excluded': true,
  'cancelled-by-partner': true,
  'not-collected': true,
  'price-changed': true,
  'processing-failed': true,
  'units-missing': true,
  'product-pulled': true,
  'codes-missing': true,
  'refunded-by-staff': true,
  'refunded-at-provider': true,
  'refunded-by-shop': true,
  'refunded-by-partner': true,
  'one-per-household': true,
  refunded: true,
};

/** Why an order has ended or is being refunded. Null if the server doesn't say, or names a cause that is unknown here. */
export function knownCauseOf({ cause, reason }: Order): EndCause | null {
  const named = cause ?? reason;
  return named !== null && Object.hasOwn(causes, named) ? (named as EndCause) : null;
}
