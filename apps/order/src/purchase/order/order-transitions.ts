import type { EndCause, ReleaseReason, ReservationState } from '@floodgate/contracts';

export const orderStates = ['PENDING', 'CLOSING', 'STUCK', 'PAID', 'FULFILLED', 'REFUNDING', 'CLOSED'] as const;
export type OrderState = (typeof orderStates)[number];

/**
 * States of a new row (version 1): waiting for payment, parked with a dead letter, or closed at once (refused, or
 * cancelled before its message arrived).
 */
export const firstStates = ['PENDING', 'STUCK', 'CLOSED'] as const satisfies readonly OrderState[];

/**
 * The allowed transitions; each raises the version by one. A trigger in Postgres has the same table, and a test
 * compares the two.
 */
export const orderTransitions = {
  PENDING: ['CLOSING', 'PAID', 'CLOSED'],
  CLOSING: ['PAID', 'CLOSED'],
  STUCK: ['PENDING', 'CLOSED'],
  PAID: ['FULFILLED', 'REFUNDING'],
  FULFILLED: ['REFUNDING'],
  REFUNDING: ['CLOSED'],
  CLOSED: [],
} as const satisfies Record<OrderState, readonly OrderState[]>;

/** Whether an order in this state keeps its units. */
export const holdsUnits = (state: OrderState): boolean => state !== 'CLOSED';
/**
 * Whether all units of a refunded order were written off, but still count in Redis and for the buyer's limit. This is
 * so if the order does not record which units were missing. `isBurnedSql` is the same rule in SQL, for `orders` with
 * the alias o.
 */
export const isBurned = (order: {
  state: OrderState;
  reason: ReleaseReason | null;
  paidAt: Date | null;
  missing: unknown;
}): boolean =>
  order.state === 'CLOSED' && order.reason === 'out-of-inventory' && order.paidAt !== null && order.missing === null;
export const isBurnedSql = `(o.state = 'CLOSED' AND o.reason = 'out-of-inventory' AND o.paid_at IS NOT NULL AND o.missing IS NULL)`;
/**
 * Whether a paid order was refunded by staff, or directly at the payment provider. Only this gives a paid order the
 * reason `cancelled-by-buyer`, because buyers cannot cancel a paid order.
 */
export const isPaidBack = (order: { state: OrderState; reason: ReleaseReason | null; paidAt: Date | null }): boolean =>
  order.state === 'CLOSED' && order.reason === 'cancelled-by-buyer' && order.paidAt !== null;
/** Whether the order ended while it was parked. A refused order never has a deadline either, but it is closed from the start. */
export const wasStuck = ({ payBy, version }: { payBy: Date | null; version: number }): boolean =>
  payBy === null && version > 1;
/** Why the order has ended, or is being refunded. Null: it goes on. */
export function causeOf(order: {
  state: OrderState;
  reason: ReleaseReason | null;
  cause: EndCause | null;
  paidAt: Date | null;
  missing: unknown;
  payBy: Date | null;
  version: number;
}): EndCause | null {
  const { state, reason, cause, paidAt, missing } = order;
  if (state !== 'CLOSED' && state !== 'REFUNDING') return null;
  if (cause) return cause;
  if (reason === 'order-rejected' && wasStuck(order)) return 'processing-failed';
  if (reason === 'out-of-inventory') return paidAt ? 'codes-missing' : missing ? 'units-missing' : reason;
  return reason === 'cancelled-by-buyer' && paidAt ? 'refunded' : reason;
}
export const isSettled = (state: OrderState): boolean => isSold(state) || state === 'CLOSED';
/** States in which the units of an order count as sold. In the other states except CLOSED, they count as held. */
const soldStates = ['PAID', 'FULFILLED', 'REFUNDING'] as const satisfies readonly OrderState[];
export const soldStatesSql = `(${soldStates.map((state) => `'${state}'`).join(', ')})`;
export const isSold = (state: OrderState): boolean => (soldStates as readonly OrderState[]).includes(state);

/**
 * The state that buyers see.
 * @param payBy null for an order that was parked before it was decided: buyers still see it as queued
 */
export function publicState(state: OrderState, payBy: Date | null): ReservationState {
  if (state === 'CLOSED') return 'RELEASED';
  if (isSold(state)) return state === 'FULFILLED' ? 'FULFILLED' : 'PAID';
  return state === 'STUCK' && payBy === null ? 'QUEUED' : 'ORDERED';
}
/** The same rule as `publicState` in SQL, for `orders` with the alias o. */
export const publicStateSql = `CASE WHEN o.state = 'CLOSED' THEN 'RELEASED' WHEN o.state = 'FULFILLED' THEN 'FULFILLED'
    WHEN o.state IN ${soldStatesSql} THEN 'PAID'
  WHEN o.state = 'STUCK' AND o.pay_by IS NULL THEN 'QUEUED' ELSE 'ORDERED' END`;
