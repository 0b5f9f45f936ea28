import { createWriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';

import type { View } from '@floodgate/contracts';

/** One request of an attempt and its response. Times are epoch milliseconds of this machine. */
export interface Exchange {
  sentAtMs: number;
  answeredAtMs: number;
  /** A problem code, `ACCEPTED`, or `LOST` (no response). */
  word: string;
  /** Whether the server may have acted on a lost request. */
  reached?: 'no' | 'maybe';
  /** Present in a 202 and in an OUTCOME_UNKNOWN. */
  rid?: string;
  number?: number;
  replayed?: boolean;
  /** The request had no entry token, because the platform had given none. */
  tokenless?: boolean;
  /** For SOLD_OUT: the item and its remaining units. */
  itemId?: string;
  remaining?: number;
  /** For LIMIT_REACHED: the account has too many unpaid reservations. */
  unpaid?: boolean;
}

/** All answers to one idempotency key. */
export interface Attempt {
  key: string;
  buyer: string;
  items: { itemId: string; quantity: number }[];
  exchanges: Exchange[];
}

/** What the buyer of a reservation saw and did after the 202. */
export interface Purchase {
  rid: string;
  key: string;
  buyer: string;
  items: { itemId: string; quantity: number }[];
  /** Each version that the buyer saw, in that order. */
  shown: Pick<View.ReservationView, 'version' | 'state' | 'reason' | 'terminal'>[];
  /**
   * `unanswered`: the request to open a payment had no response. `clicked`: sent to the provider, answer unknown. `captured`: the
   * provider accepted the capture.
   */
  payment: 'none' | 'unanswered' | 'opened' | 'clicked' | 'captured' | 'declined' | 'turned-away';
  /** The order that the buyer got at pickup instead of this one, because a unit was missing. */
  collected?: string;
  /** The platform accepted the buyer's cancellation. */
  cancelled: boolean;
  /** Number of 404 answers for this reservation, although it exists. */
  missing: number;
}

/** The final result of a key. A 202 is final; otherwise the last refusal counts, unless a later request had no response. */
export type Outcome =
  | { word: 'accepted'; rid: string }
  | { word: 'refused'; code: string }
  | { word: 'unknown'; rid: string | null };

/** Temporary refusals. The refused request holds no units, but an earlier request with the same key might. */
const passing = new Set(['OVERLOADED', 'UNAVAILABLE', 'RATE_LIMITED', 'SALE_NOT_OPEN']);
export const isUncertain = (exchange: Exchange): boolean =>
  exchange.word === 'OUTCOME_UNKNOWN' ||
  exchange.word === 'INTERNAL' ||
  exchange.word.startsWith('HTTP_5') ||
  (exchange.word === 'LOST' && exchange.reached === 'maybe');
export const isRefusal = (exchange: Exchange): boolean =>
  exchange.word !== 'ACCEPTED' && exchange.word !== 'LOST' && !passing.has(exchange.word) && !isUncertain(exchange);

/** Derives the outcome from the responses to the key. */
export function outcomeOf(attempt: Attempt): Outcome {
  const accepted = attempt.exchanges.find((exchange) => exchange.word === 'ACCEPTED');
  if (accepted?.rid !== undefined) return { word: 'accepted', rid: accepted.rid };
  const uncertain = lastWhere(attempt, isUncertain);
  const refusal = lastWhere(attempt, isRefusal);
  // A refusal proves that earlier requests of this key hold no units. Otherwise the response would have been their success again.
  if (uncertain && (!refusal || refusal.sentAtMs < uncertain.answeredAtMs)) {
    return { word: 'unknown', rid: attempt.exchanges.findLast((exchange) => exchange.rid !== undefined)?.rid ?? null };
  }
  const word = (refusal ?? attempt.exchanges.at(-1))?.word ?? 'LOST';
  return { word: 'refused', code: word === 'LOST' ? 'UNREACHABLE' : word };
}

/** Writes the history as NDJSON: one line per key, then one per purchase. */
export async function writeHistory(
  file: string,
  attempts: Iterable<Attempt>,
  purchases: Iterable<Purchase>,
): Promise<void> {
  const out = createWriteStream(file);
  for (const attempt of attempts) out.write(`${JSON.stringify({ record: 'attempt', ...attempt })}\n`);
  for (const purchase of purchases) out.write(`${JSON.stringify({ record: 'purchase', ...purchase })}\n`);
  out.end();
  await finished(out);
}

function lastWhere(attempt: Attempt, test: (exchange: Exchange) => boolean): Exchange | undefined {
  return attempt.exchanges
    .filter(test)
    .toSorted((a, b) => a.sentAtMs - b.sentAtMs)
    .at(-1);
}
