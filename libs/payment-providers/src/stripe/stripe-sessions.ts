import type { OurIds } from './stripe-events.js';

/** What is known about the checkout session of a payment. Times in epoch milliseconds. */
export interface SessionRecord {
  paymentId: string;
  /** Null: Stripe has created no session, or its response was lost. */
  sessionId: string | null;
  /** From when on the buyer may open the session. Null: the payment got no turn, and need not wait. */
  turnAtMs: number | null;
  /** How often Stripe was asked to create the session, and when last. If the response was lost, the session may exist. */
  asks: number;
  askedAtMs: number;
  /** How often Stripe failed to create the session. */
  failures: number;
}

/** A payment that is about to be opened for the first time. */
export interface NewSession extends OurIds {
  turnAtMs: number | null;
}

/** Maps our payments to Stripe's checkout sessions: Stripe finds its objects only by its own ids. The caller stores this. */
export interface StripeSessions {
  findAll(paymentIds: readonly string[]): Promise<Map<string, SessionRecord>>;

  find(paymentId: string): Promise<SessionRecord | null>;

  /** Records payments before anything is sent to Stripe, so that every session can be found and closed after a crash. */
  begin(sessions: readonly NewSession[]): Promise<void>;

  /** Records that Stripe is about to be asked for the session. False: the payment was closed, so it may not be opened. */
  request(paymentId: string): Promise<boolean>;

  /** Undoes {@link request}, because the request was not sent. Not after a close, which may have sent the same request. */
  undoRequest(paymentId: string): Promise<void>;

  /** Records that Stripe failed to create the session. */
  fail(paymentId: string): Promise<void>;

  note(paymentId: string, sessionId: string): Promise<void>;

  /** Records that the payment is closed and must not be opened. Returns the record of its session. */
  close(ids: OurIds): Promise<SessionRecord>;

  /** The time range in which sessions were begun for orders whose id starts with the prefix, in epoch milliseconds. */
  span(orderPrefix: string): Promise<{ fromMs: number; untilMs: number } | null>;
}
