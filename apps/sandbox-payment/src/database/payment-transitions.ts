/** States of a payment. `captured`: the buyer's money was taken. */
export const paymentStates = ['open', 'captured', 'declined', 'closed', 'expired', 'refunded'] as const;
export type PaymentState = (typeof paymentStates)[number];
/** What the buyer has chosen. */
export type Decision = 'capture' | 'decline';
export type PaymentAction = Decision | 'expire' | 'close' | 'refund' | 'capture-late';

/**
 * For each state, the next state after an action. Actions that are missing change nothing. An open payment gets a final state exactly once.
 * A closed payment is captured only as a simulated fault.
 */
export const transitions = {
  open: { capture: 'captured', decline: 'declined', expire: 'expired', close: 'closed' },
  captured: { refund: 'refunded' },
  declined: {},
  closed: { 'capture-late': 'captured' },
  expired: {},
  refunded: {},
} as const satisfies Record<PaymentState, Partial<Record<PaymentAction, PaymentState>>>;

/** The next state, or null if the action is not possible in this state. */
export function nextState(state: PaymentState, action: PaymentAction): PaymentState | null {
  const row: Partial<Record<PaymentAction, PaymentState>> = transitions[state];
  return row[action] ?? null;
}

/**
 * The type of the webhook that is sent when a payment reaches a state. There is none for `closed`, because the shop itself closes payments.
 */
export const webhookOf = {
  open: null,
  captured: 'payment.captured',
  declined: 'payment.declined',
  closed: null,
  expired: 'payment.expired',
  refunded: 'payment.refunded',
} as const satisfies Record<PaymentState, string | null>;

/**
 * The action that is due for a payment, or null. For an open payment, it is the buyer's delayed decision or the expiry, whichever was due
 * first. This is true even if the provider was down at both times, so a restart does not change the result. For a closed payment, it is the
 * late capture.
 */
export function dueAction(
  payment: {
    state: PaymentState;
    outcome: Decision | null;
    settleAtMs: number | null;
    expiresAtMs: number;
    lateCaptureAtMs: number | null;
  },
  nowMs: number,
): { action: Decision | 'expire' | 'capture-late'; atMs: number } | null {
  const { state, outcome, settleAtMs, expiresAtMs, lateCaptureAtMs } = payment;
  if (state === 'closed' && lateCaptureAtMs !== null)
    return lateCaptureAtMs <= nowMs ? { action: 'capture-late', atMs: lateCaptureAtMs } : null;
  if (state !== 'open') return null;
  if (outcome !== null && settleAtMs !== null && settleAtMs < expiresAtMs) {
    return settleAtMs <= nowMs ? { action: outcome, atMs: settleAtMs } : null;
  }
  return expiresAtMs <= nowMs ? { action: 'expire', atMs: expiresAtMs } : null;
}
