import type { EndCause, ReleaseReason, ReservationState } from '@floodgate/contracts';
export declare const orderStates: readonly ['PENDING', 'CLOSING', 'STUCK', 'PAID', 'FULFILLED', 'REFUNDING', 'CLOSED'];
export type OrderState = (typeof orderStates)[number];
/**
 * States of a new row (version 1): waiting for payment, parked with a dead letter, or closed at once (refused, or
 * cancelled before its message arrived).
 */
export declare const firstStates: readonly ['PENDING', 'STUCK', 'CLOSED'];
/**
 * The allowed transitions; each raises the version by one. A trigger in Postgres has the same table, and a test
 * compares the two.
 */
export declare const orderTransitions: {
  readonly PENDING: readonly ['CLOSING', 'PAID', 'CLOSED'];
  readonly CLOSING: readonly ['PAID', 'CLOSED'];
  readonly STUCK: readonly ['PENDING', 'CLOSED'];
  readonly PAID: readonly ['FULFILLED', 'REFUNDING'];
  readonly FULFILLED: readonly ['REFUNDING'];
  readonly REFUNDING: readonly ['CLOSED'];
  readonly CLOSED: readonly [];
};
/** Whether an order in this state keeps its units. */
export declare const holdsUnits: (state: OrderState) => boolean;
/**
 * Whether all units of a refunded order were written off, but still count in Redis and for the buyer's limit. This is
 * so if the order does not record which units were missing. `isBurnedSql` is the same rule in SQL, for `orders` with
 * the alias o.
 */
export declare const isBurned: (order: {
  state: OrderState;
  reason: ReleaseReason | null;
  paidAt: Date | null;
  missing: unknown;
}) => boolean;
export declare const isBurnedSql =
  "(o.state = 'CLOSED' AND o.reason = 'out-of-inventory' AND o.paid_at IS NOT NULL AND o.missing IS NULL)";
/**
 * Whether a paid order was refunded by staff, or directly at the payment provider. Only this gives a paid order the
 * reason `cancelled-by-buyer`, because buyers cannot cancel a paid order.
 */
export declare const isPaidBack: (order: {
  state: OrderState;
  reason: ReleaseReason | null;
  paidAt: Date | null;
}) => boolean;
/** Why the order has ended, or is being refunded. Null: it goes on. */
export declare function causeOf(order: {
  state: OrderState;
  reason: ReleaseReason | null;
  cause: EndCause | null;
  paidAt: Date | null;
  missing: unknown;
}): EndCause | null;
export declare const isSettled: (state: OrderState) => boolean;
/** States in which the units of an order count as sold. In the other states except CLOSED, they count as held. */
export declare const soldStates: readonly ['PAID', 'FULFILLED', 'REFUNDING'];
export declare const soldStatesSql: string;
export declare const isSold: (state: OrderState) => boolean;
/**
 * The state that buyers see.
 * @param payBy null for an order that was parked before it was decided: buyers still see it as queued
 */
export declare function publicState(state: OrderState, payBy: Date | null): ReservationState;
/** The same rule as `publicState` in SQL, for `orders` with the alias o. */
export declare const publicStateSql: string;
//# sourceMappingURL=order.transitions.d.ts.map
