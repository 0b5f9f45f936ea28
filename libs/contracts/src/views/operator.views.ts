import type { ReleaseReason } from '../sale-state.js';

/** An order that waits between the steps of its saga. */
export interface StuckSagaView {
  /**
   * `closing`: the provider has not closed the payment. `refunding`: the refund is not complete. `reacquiring`: a late payment waits for
   * units. `parked`: the order's message is a dead letter.
   */
  kind: 'closing' | 'refunding' | 'reacquiring' | 'parked';
  orderId: string;
  saleId: string;
  /** The payment to refund, or the late one that waits for units. Null for the other kinds, or before the provider was asked. */
  paymentId: string | null;
  /** The refund, if one waits. */
  refundId?: string;
  orderState: string;
  reason: ReleaseReason | null;
  attempts: number;
  /** When it is tried again; if parked, when it is given up. Null: unknown. */
  nextAttemptAt: string | null;
  lastError: string | null;
  since: string;
}

/** The progress of a withdrawn sale: numbers of orders that are open, being refunded, and closed. */
export interface WithdrawalView {
  saleId: string;
  open: number;
  refunding: number;
  closed: number;
  /** Buyers keep what they have got with these orders. */
  fulfilled?: number;
  /** Of these, those with a parcel. */
  shipped?: number;
  total: number;
  done: boolean;
}

export interface DeadLetterView {
  id: string;
  queue: string;
  message: string;
  reason: string;
  firstError: string;
  lastError: string;
  attempts: number;
  /** `retrying`: the message is not a dead letter yet, and waits for its next attempt. */
  state: 'waiting' | 'replayed' | 'discarded' | 'retrying';
  reservationIds: string[];
  occurredAt: string;
  body: unknown;
}

export interface BlockView {
  accountId: string;
  reason: string | null;
  /** Null: until an operator lifts the block. */
  until: string | null;
  actor: string;
  blockedAt: string;
}

export interface AuditLogEntryView {
  id: string;
  at: string;
  accountId: string;
  action: string;
  subject: string;
  reason: string | null;
  before: Record<string, unknown> | null;
  after: Record<string, unknown> | null;
  /** The name of the key for machines that has acted, or that is the subject. */
  keyName?: string;
  /** Hash of this entry and all before it, hex. */
  hash: string;
  /** Whether the hash still matches this entry and the one before it. */
  intact: boolean;
}

/** A switch with its bounds. `changedAt` and `changedBy` are null while it has its default. */
export interface SwitchView {
  name: string;
  value: boolean | number;
  default: boolean | number;
  type: 'boolean' | 'integer';
  min?: number;
  max?: number;
  meaning: string;
  changedAt: string | null;
  changedBy: string | null;
}
