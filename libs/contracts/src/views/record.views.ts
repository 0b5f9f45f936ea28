import type { MessageLanguage } from '../requests/buyer-message.requests.js';
import type { ReleaseReason, ReservationState } from '../sale-state.js';
import type { Money } from '../views.js';
import type { BeaconRound } from '../waiting-line.js';

export interface ExplanationView {
  id: string;
  state: ReservationState;
  reason: ReleaseReason | null;
  number: number;
  entries: {
    at: string;
    itemId: string;
    entry: string;
    quantity: number;
    remainingBefore: number;
    remainingAfter: number;
  }[];
  /** Absent if the buyer did not wait in a line. */
  line?: WaitingLineExplanationView;
}

/** The number of an account in a waiting line. `draw` has everything from which it can be computed again; null: it came after the draw. */
export interface WaitingLineExplanationView {
  number: number;
  pseudonym: string;
  draw: {
    joined: number;
    key: string;
    seed: string;
    digest: string;
    beacon: BeaconRound | null;
  } | null;
}

/** Something that happened to a person. `at` is null if the time is not known. */
export interface StoryEvent {
  at: string | null;
  saleId: string;
  orderId: string | null;
  text: string;
  /** What happened without an order, for pages in other languages. */
  about?:
    | { kind: 'line'; number: number }
    | { kind: 'no-order' }
    | { kind: 'sold-out' | 'never-sold-out'; title: string };
}

/** What happened to a person, in words, for staff. */
export interface StoryView {
  accountId: string;
  events: StoryEvent[];
  /** In which the buyer reads messages. Absent if it is not known at the moment. */
  language?: MessageLanguage;
  /** The buyer's, such as `Europe/Berlin`. */
  timeZone?: string;
}

export interface AuditView {
  verdict: 'clean' | 'broken' | 'unknown';
  saleId: string;
  asOf: string;
  settling: number;
  oversold: number;
  lost: number;
  duplicated: number;
  unexplained: number;
  redisEqualsPostgres: boolean;
  items: {
    itemId: string;
    quota: number;
    available: number;
    held: number;
    sold: number;
    burned: number;
    redisAvailable: number;
  }[];
  payments: { captured: number; refunded: number };
  /** Faults, and changes that are still under way, in words. At most 50 lines. */
  findings: string[];
}

/** A part of one file of a sale's export, with the certificate of the whole export. */
export interface SaleExportView {
  certificate: Record<string, unknown>;
  file: string;
  text: string;
  nextCursor: string | null;
}

/** Why the records of a sale cannot be deleted yet. */
export type PurgeHindrance =
  | 'in-redis'
  | 'order-open'
  | 'payment-open'
  | 'refund-under-way'
  | 'dead-letter-waiting'
  | 'codes-missing'
  | 'other-export';

/** The deletion of a sale's records. `chain`: the end of the hash chain in the export that proves the sale from now on. */
export interface SalePurgeView {
  saleId: string;
  state: 'purging' | 'purged';
  purgedAt: string;
  chain: { entries: number; head: string };
}

export interface ReportView {
  saleId: string;
  funnel: Record<string, number>;
  soldOutAt: string | null;
  /** The amount of the paid orders, and what went back of it by partial refunds. */
  amount: Money;
  refunded?: Money;
  /** The money of all orders that were ever paid. Absent in reports that an earlier release has stored. */
  money?: Record<'taken' | 'returned' | 'waiting', Money>;
  percentiles: Record<string, number>;
  /** When each item sold out for the first time; null: never. */
  items: { itemId: string; soldOutAt: string | null }[];
  /** When the first second of `perSecond` began; null before the first reservation. */
  startedAt: string | null;
  /** Numbers of reservations in each of the first 600 seconds, without empty seconds. */
  perSecond: { second: number; reserved: number; ordered: number; paid: number; released: number }[];
}
