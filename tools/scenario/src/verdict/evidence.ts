import type { ListedRaffleEntry, View } from '@floodgate/contracts';
import type { OperationResponse } from '@floodgate/contracts/api';
import type { Attempt, Purchase } from '../buyers/history.js';

export const violationKinds = ['oversold', 'lost', 'duplicated', 'unexplained'] as const;
export type ViolationKind = (typeof violationKinds)[number];

/**
 * A broken guarantee. Each `subject` (a reservation, key, item or the sale) counts once per kind, even if several rules find it.
 */
export interface Violation {
  kind: ViolationKind;
  subject: string;
  /** Units for `oversold`, otherwise reservations or payments. */
  count: number;
  what: string;
}

export const violation = (kind: ViolationKind, subject: string, what: string, count = 1): Violation => ({
  kind,
  subject,
  what,
  count,
});

/** An item as it was offered; `price` in minor units. */
export interface CheckedItem {
  itemId: string;
  quota: number;
  perAccount: number | null;
  price: number;
}

/** An entry in the queue, from the responses that its buyer got. */
export interface SeenEntry {
  items: Attempt['items'];
  pseudonym?: string;
  joinedAtMs: number;
  /** Every rank that the buyer was told, on any device. Empty before the draw. */
  ranks: Set<number>;
  /** When the buyer learned of the order. */
  wonAtMs?: number;
  /** When the buyer asked to leave. */
  leftAtMs?: number;
}

/** The public state of the queue at one moment. */
export interface QueueLook {
  atMs: number;
  line: OperationResponse<'getSaleLine'>;
  /** The highest rank that has won any item. */
  servedUpToRank: number;
}

/** What the buyers have learned about the queue. */
export interface SeenQueue {
  /** By account. */
  entries: ReadonlyMap<string, SeenEntry>;
  /** At most one per second. */
  looks: readonly QueueLook[];
}

/** What the buyers have learned about the draw of a raffle. */
export interface SeenDraw {
  /** The seed's hash as it was published at the opening, and the list's digest at the closing. */
  promised: { seedHash: string | null; digest: string | null };
  seed: string;
  /** The round of the beacon, if one took part. */
  round: number | null;
  drawnAtMs: number;
  /** The public list, sorted by the numbers that the player has computed from it. */
  ranked: readonly (ListedRaffleEntry & { number: number })[];
  /** The virtual buyers' entries by pseudonym. `number` is the one that the buyer was told; null: the buyer has not asked. */
  entrants: ReadonlyMap<string, { itemId: string; number: number | null }>;
}

/** The orders in a sale's export, whose `account` is a pseudonym, and the lines that the verifier has printed. */
export interface SeenProof {
  orders: readonly { account: string; createdAt: string }[];
  verifier: string[];
}
export type SeenRaffle = SeenDraw & SeenProof;

/** The records to compare: the buyers' answers and the platform's data. */
export interface Evidence {
  items: readonly CheckedItem[];
  perAccount: number | null;
  /** An operator withdrew the sale, so paid orders are refunded. */
  withdrawn?: boolean;
  /** The provider may capture any opened payment, even one that the buyer declined or the platform closed. */
  waywardProvider?: boolean;
  /** Reservations that the platform made to get the units for late payments again. If one failed, the money was refunded. */
  boughtAgain?: ReadonlySet<string>;
  /** People could buy in the browser. Their orders have no attempts here. */
  visitors?: boolean;
  /** Only for a sale with a waiting line. */
  line?: SeenQueue;
  /** Only for a raffle. */
  raffle?: SeenRaffle;
  attempts: ReadonlyMap<string, Attempt>;
  purchases: ReadonlyMap<string, Purchase>;
  orders: readonly View.OrderView[];
  audit: View.AuditView;
}

export type Rule = (evidence: Evidence) => Iterable<Violation>;
