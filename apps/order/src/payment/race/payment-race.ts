import { releaseReasons, type ReleaseReason } from '@floodgate/contracts';
import type { PaymentState } from '../../purchase/money/payment-states.js';
import { orderStates, type OrderState } from '../../purchase/order/order-transitions.js';

/** What a provider reports of a payment. `authorised`: the money is reserved for us but not yet ours. */
export const paymentEvents = ['captured', 'authorised', 'declined', 'expired', 'refunded'] as const;
export type PaymentEvent = (typeof paymentEvents)[number];

/**
 * The first table: a payment's state × event → its next state. If a cell is missing, a later event was handled before,
 * and nothing changes. The provider decides about money: a capture counts even if the provider reported the payment as
 * closed before. An authorised payment stays live: the poller asks about it like any other, and closing it voids the
 * authorisation.
 */
export const paymentSteps = {
  STARTING: {
    captured: 'CAPTURED',
    authorised: 'STARTING',
    declined: 'DECLINED',
    expired: 'EXPIRED',
    refunded: 'REFUNDED',
  },
  OPEN: { captured: 'CAPTURED', authorised: 'OPEN', declined: 'DECLINED', expired: 'EXPIRED', refunded: 'REFUNDED' },
  CAPTURED: { refunded: 'REFUNDED' },
  DECLINED: { captured: 'CAPTURED', refunded: 'REFUNDED' },
  EXPIRED: { captured: 'CAPTURED', refunded: 'REFUNDED' },
  CLOSED: { captured: 'CAPTURED', refunded: 'REFUNDED' },
  REFUNDED: {},
} as const satisfies Record<PaymentState, Partial<Record<PaymentEvent, PaymentState>>>;

/** What is done about a webhook, in the order in which one transaction applies the actions. */
export const raceActions = {
  'mark-paid':
    'this payment pays the order: the point of no return. A payment that is open at another provider is closed. If the sale was withdrawn meanwhile, the order is refunded at once',
  refund: 'the order cannot use this money: it is refunded, once, and the buyer is notified',
  late: "the money came too late. The sale's `latePayment` decides: `refund`, or `reacquire` the units for a new, linked order",
  decline:
    "the sale's `afterDecline` decides: `release` the order (`payment-declined`), or `retry`: the order stays, and the buyer can start another payment until its time to pay is over",
  close: 'the order is released for the reason for which it is already being closed',
  'finish-refund': 'the refund is complete: the order is closed, and the units that have not left are free again',
  'end-refunded':
    "the money went back without our request, by a refund in the provider's dashboard or by a chargeback: the order is closed, its codes are no longer valid, and its units are written off. If staff have refunded all money by item, the order goes on with its other units",
  'note-part': 'the refund is recorded, and the buyer is notified. The order stays as it is',
  'reopen-refund': 'the buyer did not get the refund: staff must give the money back in another way',
  report: 'unexpected or impossible: recorded, counted and logged, for people to look at',
  keep: 'the payment may change, the order does not. The sweeper closes the order of an expired payment',
  ignore: 'already known: nothing changes',
  refuse: 'the sender gets an error; nothing is recorded',
} as const;
export type RaceAction = keyof typeof raceActions;

/**
 * Results that are found before looking at the order, in the order of the checks. They are the same in every state of
 * the order. `status`: the HTTP status that the provider gets.
 */
export const earlyOutcomes = {
  'bad-signature': { action: 'refuse', status: 401, when: 'the signature is missing, forged, or more than 300 s old' },
  malformed: { action: 'refuse', status: 400, when: 'the body is not a notice' },
  repeated: { action: 'ignore', status: 200, when: 'this event was handled before' },
  altered: { action: 'report', status: 200, when: 'this event was handled before, with another body' },
  'unknown-payment': { action: 'report', status: 200, when: "no such payment, or another provider's" },
  'unknown-type': { action: 'report', status: 200, when: 'an event type that we do not know' },
  'unknown-order': { action: 'report', status: 200, when: 'the payment belongs to another order' },
  'wrong-amount': {
    action: 'report',
    status: 200,
    when: 'the amount or the currency is not the one that we requested',
  },
  'part-refunded': {
    action: 'note-part',
    status: 200,
    when: 'a part of the payment was returned, by our request or at the provider',
  },
  'refund-failed': {
    action: 'reopen-refund',
    status: 200,
    when: "the buyer's bank sent a finished refund back, which can happen weeks later",
  },
  'old-news': { action: 'ignore', status: 200, when: 'a later event of this payment was handled before' },
} as const satisfies Record<string, { action: RaceAction; status: 200 | 400 | 401; when: string }>;
export type EarlyOutcome = keyof typeof earlyOutcomes;

/**
 * The events that can affect an order. `refunded`: the payment that paid the order was refunded; `extra-refunded`:
 * another payment was refunded.
 */
export const orderEvents = ['captured', 'authorised', 'declined', 'expired', 'refunded', 'extra-refunded'] as const;
export type OrderEvent = (typeof orderEvents)[number];

/**
 * The order's state when the webhook is handled. For a closed order it includes the reason, which decides whether a
 * capture is late money or is refunded at once.
 */
export type RaceState = Exclude<OrderState, 'CLOSED'> | `CLOSED ${ReleaseReason}`;
export const raceStates: readonly RaceState[] = orderStates.flatMap((state): RaceState[] =>
  state === 'CLOSED' ? releaseReasons.map((reason): RaceState => `CLOSED ${reason}`) : [state],
);

/**
 * The second table: an order's state × event → action. It contains all of these decisions. docs/reference/payment-race.md is
 * generated from it.
 */
// oxfmt-ignore
export const paymentRace = {
  PENDING:                     { captured: 'mark-paid', authorised: 'keep', declined: 'decline', expired: 'keep', refunded: 'report',        'extra-refunded': 'keep' },
  CLOSING:                     { captured: 'mark-paid', authorised: 'keep', declined: 'close', expired: 'keep', refunded: 'report',        'extra-refunded': 'keep' },
  STUCK:                       { captured: 'refund',    authorised: 'keep', declined: 'keep',  expired: 'keep', refunded: 'report',        'extra-refunded': 'keep' },
  PAID:                        { captured: 'refund',    authorised: 'keep', declined: 'keep',  expired: 'keep', refunded: 'end-refunded',  'extra-refunded': 'keep' },
  FULFILLED:                   { captured: 'refund',    authorised: 'keep', declined: 'keep',  expired: 'keep', refunded: 'end-refunded',  'extra-refunded': 'keep' },
  REFUNDING:                   { captured: 'refund',    authorised: 'keep', declined: 'keep',  expired: 'keep', refunded: 'finish-refund', 'extra-refunded': 'keep' },
  'CLOSED payment-timeout':    { captured: 'late',      authorised: 'keep', declined: 'keep',  expired: 'keep', refunded: 'keep',          'extra-refunded': 'keep' },
  'CLOSED payment-declined':   { captured: 'late',      authorised: 'keep', declined: 'keep',  expired: 'keep', refunded: 'keep',          'extra-refunded': 'keep' },
  'CLOSED cancelled-by-buyer': { captured: 'refund',    authorised: 'keep', declined: 'keep',  expired: 'keep', refunded: 'keep',          'extra-refunded': 'keep' },
  'CLOSED out-of-inventory':   { captured: 'refund',    authorised: 'keep', declined: 'keep',  expired: 'keep', refunded: 'keep',          'extra-refunded': 'keep' },
  'CLOSED order-rejected':     { captured: 'refund',    authorised: 'keep', declined: 'keep',  expired: 'keep', refunded: 'keep',          'extra-refunded': 'keep' },
  'CLOSED sale-withdrawn':     { captured: 'refund',    authorised: 'keep', declined: 'keep',  expired: 'keep', refunded: 'keep',          'extra-refunded': 'keep' },
} as const satisfies Record<RaceState, Record<OrderEvent, RaceAction>>;

/** One cell of the second table, or of {@link earlyOutcomes}: what this kind of notice does to an order in this state. */
export interface RaceCell {
  state: RaceState;
  kind: EarlyOutcome | OrderEvent;
  action: RaceAction;
}
export const raceCells: readonly RaceCell[] = raceStates.flatMap((state) => [
  ...(Object.keys(earlyOutcomes) as EarlyOutcome[]).map((kind): RaceCell => ({
    state,
    kind,
    action: earlyOutcomes[kind].action,
  })),
  ...orderEvents.map((kind): RaceCell => ({ state, kind, action: paymentRace[state][kind] })),
]);

/** The table's row for an order of this state and reason. A closed order always has a reason. */
export function raceStateOf(state: OrderState, reason: ReleaseReason | null): RaceState {
  return state === 'CLOSED' ? `CLOSED ${reason ?? 'order-rejected'}` : state;
}

/** The payment's next state, or null if the event is old news. */
export function nextPaymentState(state: PaymentState, event: PaymentEvent): PaymentState | null {
  const row: Partial<Record<PaymentEvent, PaymentState>> = paymentSteps[state];
  return row[event] ?? null;
}

/** The event that the type of a webhook names, or null if we do not know the type. */
export function eventOfType(type: string): PaymentEvent | null {
  const name = /^payment\.([a-z]+)$/.exec(type)?.[1];
  return paymentEvents.find((event) => event === name) ?? null;
}
