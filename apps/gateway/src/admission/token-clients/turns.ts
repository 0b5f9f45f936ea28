import { Injectable } from '@nestjs/common';
import { pseudonymOf, refuse, type QueueSnapshot, type Refusal, type SaleDocument } from '@floodgate/contracts';
import { EntryTokens, type EntryTokenState } from '../entry-token.js';
import { QueueSnapshots } from '../../sale-cache/queue-snapshots.js';

const retryMinMs = 1_000;
const retryMaxMs = 60_000;
/** The number in the token of an account that takes part in the draw. Its real number is computed after the draw. */
const inDraw = 0;

export type TurnState = Exclude<EntryTokenState, 'valid'> | 'called' | Refusal;

/**
 * Decides whether the number in an entry token is called. Every gateway can do that with only the token and the line's
 * counter.
 */
@Injectable()
export class Turns {
  constructor(
    private readonly entryTokens: EntryTokens,
    private readonly snapshots: QueueSnapshots,
  ) {}

  /** @returns `called` also for a token without a number: its buyer came when no buyer waited */
  check(document: SaleDocument, accountId: string, token: string, nowMs: number): TurnState {
    const state = this.entryTokens.check(token, document.saleId, accountId, nowMs);
    if (state !== 'valid') return state;
    const snapshot = this.snapshots.of(document.saleId);
    if (!snapshot) return 'called';
    const number = this.numberIn(document, token);
    return (number === null ? null : tooEarly(snapshot, number)) ?? 'called';
  }

  /** The number in a token: 0 before the draw, null if the token has none. */
  numberIn(document: SaleDocument, token: string): number | null {
    const claims = this.entryTokens.entryOf(token);
    if (claims?.number !== inDraw) return claims?.number ?? null;
    // Tokens of 1.0 have no pseudonym, because each account had a place of its own.
    const pseudonym = claims.pseudonym ?? pseudonymOf(document.ridSecret, claims.accountId);
    // The claims are cached and a draw never changes, so this is computed once.
    return (claims.number = this.snapshots.drawnNumberOf(document, pseudonym) ?? inDraw);
  }

  /** The refusal for an attempt whose units may still go to better ranks. */
  refusalBehind(saleId: string, number: number | null): Refusal {
    return refuse('RATE_LIMITED', 'lower-numbers-first', {
      scope: 'sale',
      ...(number ? { number } : {}),
      counter: this.snapshots.of(saleId)?.counter ?? 0,
      retryAfterMs: retryMinMs,
    });
  }
}

/**
 * Returns the refusal for a number that is not called yet. Accepts a number that will be called within a second,
 * because this gateway's counter is a moment old. The order service has the last word.
 */
function tooEarly(snapshot: QueueSnapshot, number: number): Refusal | null {
  const { counter } = snapshot;
  const perSecond = snapshot.stopped ? 0 : snapshot.perSecond;
  if (number > 0 && number <= counter + perSecond) return null;
  const waitMs = perSecond > 0 && number > 0 ? ((number - counter) / perSecond) * 1_000 : retryMinMs * 5;
  return refuse('RATE_LIMITED', 'number-not-called', {
    scope: 'sale',
    ...(number > 0 ? { number } : {}),
    counter,
    retryAfterMs: Math.round(Math.min(retryMaxMs, Math.max(retryMinMs, waitMs))),
  });
}
