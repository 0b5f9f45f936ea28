import type { Always, Schema } from './schema.js';

export interface ExplanationView extends Always<'Explanation', 'id' | 'state' | 'reason' | 'number'> {
  entries: Required<Always<'Explanation'>['entries'][number]>[];
  events?: TimelineEvent[];
}
/** The number of an account in a waiting line. `draw` has everything from which it can be computed again; null: it came after the draw. */
export type RankExplanationView = Always<'Explanation'>['line'];
/** The highest number of a waiting line that reserved an item. */
export type LastPlaceView = Schema<'LastPlace'>;

/** Something that happened to a person. `at` is null if the time is not known. */
export interface TimelineEvent extends Schema<'StoryEvent'> {
  /** What happened without an order, for pages in other languages. */
  about?:
    | { kind: 'line'; number: number }
    | { kind: 'no-order' }
    | { kind: 'sold-out' | 'never-sold-out'; title: string };
  isExcluded?: true;
}

/** What happened to a person, in words, for staff. `language` is absent if it is not known at the moment. */
export interface TimelineView extends Schema<'Story'> {
  events: TimelineEvent[];
}

export interface AuditView extends Schema<'Audit'> {
  payments: { captured: number; refunded: number; partlyRefunded?: number };
  /** Errors, and changes that are still under way, in words. At most 50 lines. */
  findings: string[];
}

/** A part of one file of a sale's export, with the certificate of the whole export. */
export type SaleExportView = Schema<'SaleExport'>;
/** The deletion of a sale's records. `chain`: the end of the hash chain in the export that proves the sale from now on. */
export type SalePurgeView = Schema<'SalePurge'>;

/** Why the records of a sale cannot be deleted yet. */
export type PurgeHindrance =
  | 'in-redis'
  | 'order-open'
  | 'payment-open'
  | 'refund-under-way'
  | 'dead-letter-waiting'
  | 'codes-missing'
  | 'other-export';

/** `money` is absent in reports that an earlier release has stored. */
export interface ReportView extends Always<'SaleReport', 'saleId' | 'funnel' | 'soldOutAt' | 'amount'> {
  percentiles: Record<string, number>;
  /** When each item sold out for the first time; null: never. */
  items: { itemId: string; soldOutAt: string | null }[];
  /** When the first second of `perSecond` began; null before the first reservation. */
  startedAt: string | null;
  /** Numbers of reservations in each of the first 600 seconds, without empty seconds. */
  perSecond: { second: number; reserved: number; ordered: number; paid: number; released: number }[];
}
