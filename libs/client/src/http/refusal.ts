import type { Schemas } from '../types.js';

/** The codes of the gateway's contract. */
export type ProblemCode = Schemas['Code'];

/**
 * Why a request has failed. Two codes come from the client itself. `NO_ANSWER`: the network failed or the request timed out, so the server
 * may still have acted. `UNEXPECTED_ANSWER`: the response does not come from the gateway but, for example, from a proxy with an HTML page.
 */
export type RefusalCode = ProblemCode | 'NO_ANSWER' | 'UNEXPECTED_ANSWER';

/**
 * Why there was no response. `offline`: the device says so. `slow`: the request timed out. `unreachable`: the connection failed, and it
 * is unknown at which end.
 */
export type Silence = 'offline' | 'slow' | 'unreachable';

/** Additional members, by the code of the refusals that have them. */
interface Members {
  INVALID_REQUEST: Pick<Schemas['InvalidRequestProblem'], 'errors'>;
  /** Only for a login code. */
  UNAUTHENTICATED: Partial<Pick<Schemas['LoginCodeProblem'], 'triesLeft'>>;
  /** Only for the request of a login code. */
  CHALLENGE_FAILED: Partial<Pick<Schemas['LoginPuzzleProblem'], 'puzzle'>>;
  INVALID_TRANSITION: Pick<Schemas['InvalidTransitionProblem'], 'state'>;
  SOLD_OUT: Pick<Schemas['SoldOutProblem'], 'itemId' | 'remaining' | 'mayReturn' | 'nextUnitsAt'>;
  LIMIT_REACHED: Pick<
    Schemas['LimitReachedProblem'],
    'limit' | 'scope' | 'otherSession' | 'unpaidReservations' | 'productLimit' | 'itemId'
  >;
  PRICE_CHANGED: Pick<Schemas['PriceChangedProblem'], 'total' | 'maxTotal'>;
  SALE_NOT_OPEN: Pick<Schemas['SaleNotOpenProblem'], 'opensAt'>;
  RATE_LIMITED: Pick<Schemas['RateLimitedProblem'], 'scope' | 'counter'> &
    Pick<Schemas['LoginLimitProblem'], 'hasLink'>;
  OUTCOME_UNKNOWN: Pick<Schemas['OutcomeUnknownProblem'], 'reservationId'>;
  /** From `reserve`: the order that an earlier, different request got instead. */
  IDEMPOTENCY_KEY_REUSED: { reservationId?: string };
  NO_ANSWER: {
    /** The page's origin, if the browser hides the gateway's responses from it (CORS). */
    blockedOrigin?: string;
    silence?: Silence;
  };
}

/** A refusal. Its `code` decides which additional members it has. */
export type Refusal = {
  [Code in RefusalCode]: {
    ok: false;
    code: Code;
    /** An English sentence for programmers. For buyers, use `refusalText`. */
    detail: string;
    /** A stable key for `detail`. It is absent if the refusal is the client's own. */
    reason?: string;
    /** The values in `detail`. */
    params?: Record<string, unknown>;
    /** The HTTP status; 0 if there was no response. */
    status: number;
    /** How long to wait before the same request, if the server said so. */
    retryAfterMs?: number;
    /** Finds the request in the platform's logs. */
    requestId?: string;
    /** Set if these items may be ordered anyway, because a response was lost or their entry is still in the queue. */
    mayStillOrder?: true;
  } & (Code extends keyof Members ? Members[Code] : unknown);
}[RefusalCode];

export type Result<T> = { ok: true; value: T } | Refusal;

export const noLogin: Refusal = {
  ok: false,
  code: 'UNAUTHENTICATED',
  detail: 'The buyer is not logged in.',
  status: 0,
};

/** The result of a request that was cancelled or replaced before its turn. */
export const notWanted: Refusal = {
  ok: false,
  code: 'RATE_LIMITED',
  detail: "The wait ended before the buyer's turn.",
  status: 0,
  scope: 'sale',
  counter: 0,
};

export const notFinal = (refusal: Refusal): Refusal => ({ ...refusal, mayStillOrder: true });

/** The result of a request that the client can neither follow nor take back. */
export const undecided: Refusal = {
  ok: false,
  code: 'NO_ANSWER',
  detail: 'The outcome is unknown.',
  status: 0,
  mayStillOrder: true,
};

/** The result of a change that came too late. */
export const otherOrder = (reservationId: string): Refusal => ({
  ok: false,
  code: 'IDEMPOTENCY_KEY_REUSED',
  detail: 'An earlier request was ordered.',
  status: 0,
  reservationId,
});

/** False if the buyer has ended the wait, or sees another order instead. */
export const isWorthShowing = (refusal: Refusal): boolean =>
  refusal !== notWanted && refusal !== undecided && !otherOrderIn(refusal);

export const otherOrderIn = (refusal: Refusal): string | undefined =>
  refusal.code === 'IDEMPOTENCY_KEY_REUSED' ? refusal.reservationId : undefined;
