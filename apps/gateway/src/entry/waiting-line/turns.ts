import { Injectable } from '@nestjs/common';
import {
  hash32,
  personKeyInSale,
  pseudonymOf,
  refuse,
  type AttemptPlace,
  type AttemptResult,
  type WaitingLine,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import QuickLRU from 'quick-lru';
import { EntryTokens, type EntryTokenClaims, type EntryTokenState } from '../entry-token.js';
import { WaitingLines } from '../../sale-cache/waiting-lines.js';

/** More than the buyers who try too early at one gateway within a few seconds. quick-lru keeps up to twice as many. */
const pressesMax = 25_000;
const retryMinMs = 1_000;
const retryMaxMs = 60_000;
/** The number in the token of an account that takes part in the draw. Its real number is computed after the draw. */
const inDraw = 0;

export type TurnState = Exclude<EntryTokenState, 'valid'> | 'called' | Refusal;

interface Press {
  readonly number: number;
  /** Whether the account may have joined after the draw. Then its real number is higher. */
  readonly isGuess: boolean;
}

interface Seen {
  readonly accounts: Set<number>;
  came: number;
  units: number;
}

/**
 * Decides whether the number in an entry token is called. Every gateway can do that with only the token and the line's
 * counter.
 */
@Injectable()
export class Turns {
  /**
   * The account's number, by sale and `Authorization` header. With it, further early attempts are refused before they
   * are read.
   */
  private readonly presses = new QuickLRU<string, Press>({ maxSize: pressesMax });

  /** The lowest number that an account can have drawn, by sale and account. */
  private readonly drawn = new QuickLRU<string, number>({ maxSize: pressesMax });

  private readonly seen = new Map<string, Seen>();

  constructor(
    private readonly entryTokens: EntryTokens,
    private readonly waitingLines: WaitingLines,
  ) {}

  /** Whether the sale has a line, and its draw has taken place. */
  isDrawn(saleId: string): boolean {
    return !!this.waitingLines.of(saleId)?.draw;
  }

  /** @returns `called` also for a token without a number: its buyer came when no buyer waited */
  check(document: SaleDocument, accountId: string, token: string, nowMs: number): TurnState {
    const state = this.entryTokens.check(token, document.saleId, accountId, nowMs);
    if (state !== 'valid') return state;
    const number = this.numberIn(document, token);
    if (number === null) return 'called';
    const early = tooEarly(this.waitingLines.of(document.saleId), number);
    if (early) return early;
    this.came(document.saleId, accountId);
    return 'called';
  }

  /** Makes the token for an account. @param place null if it need not wait. Its number is 0 if it takes part in the draw */
  issue(
    document: SaleDocument,
    accountId: string,
    expiresMs: number,
    place: Omit<AttemptPlace, 'hasReserved'> | null,
  ): string {
    const { saleId, opensAtMs } = document;
    return this.entryTokens.issue({ saleId, accountId, notBeforeMs: opensAtMs, expiresMs, ...place });
  }

  /** The place in a valid token, with the number 0 if it has none. Null if the sale has no line. */
  placeIn(document: SaleDocument, token: string): Omit<AttemptPlace, 'hasReserved'> | null {
    const entry = this.waitingLines.of(document.saleId) && this.entryTokens.entryOf(token);
    if (!entry) return null;
    const number = this.numberIn(document, token) ?? 0;
    return { pseudonym: pseudonymIn(document, entry), number, joinedAtMs: entry.joinedAtMs ?? 0 };
  }

  /**
   * Returns the number in a token: 0 before the draw, null if the token has none. A drawn number is stored in the
   * entry, because the draw never changes.
   */
  private numberIn(document: SaleDocument, token: string): number | null {
    const entry: EntryTokenClaims | null = this.entryTokens.entryOf(token);
    if (entry?.number !== inDraw) return entry?.number ?? null;
    entry.number = this.waitingLines.drawnNumberOf(document, pseudonymIn(document, entry)) ?? inDraw;
    return entry.number;
  }

  /** The lowest number that an account has if it takes part in the draw, as a person or, from an earlier release, by itself. */
  private drawnNumberMin(document: SaleDocument, accountId: string): number | null {
    const name = `${document.saleId} ${accountId}`;
    let number = this.drawn.get(name);
    if (number === undefined) {
      const numbers = [...new Set([accountId, personKeyInSale(document, accountId)])].map((key) =>
        this.waitingLines.drawnNumberOf(document, pseudonymOf(document.ridSecret, key)),
      );
      if (!numbers.every((one) => one !== null)) return null;
      this.drawn.set(name, (number = Math.min(...numbers)));
    }
    return number;
  }

  /** Notes the units that a called buyer got. */
  served(saleId: string, units: number): void {
    this.seenOf(saleId).units += units;
  }

  /** The refusal for an attempt that seckill has not served, because lower numbers come first. */
  refusalBehind(saleId: string, number: number, { word }: Pick<AttemptResult, 'word'>): Refusal {
    return refuse('RATE_LIMITED', 'lower-numbers-first', {
      scope: 'sale',
      ...(number > 0 ? { number } : {}),
      counter: this.waitingLines.of(saleId)?.counter ?? 0,
      retryAfterMs: word === 'waits' ? retryMinMs : retryMinMs * 2,
    });
  }

  /**
   * Counts a called buyer when the attempt arrives, not when it is answered, because a slow platform answers late. An
   * account counts once, even if it reserves several times.
   */
  private came(saleId: string, accountId: string): void {
    const seen = this.seenOf(saleId);
    const account = hash32(accountId);
    if (!seen.accounts.has(account)) seen.came++;
    seen.accounts.add(account);
  }

  private seenOf(saleId: string): Seen {
    let seen = this.seen.get(saleId);
    if (!seen) this.seen.set(saleId, (seen = { accounts: new Set(), came: 0, units: 0 }));
    return seen;
  }

  /** What was counted since the last call: called buyers who came, and their units. */
  takeServed(saleId: string): { came: number; units: number } {
    const { came = 0, units = 0 } = this.seen.get(saleId) ?? {};
    const seen = this.seen.get(saleId);
    if (seen) Object.assign(seen, { came: 0, units: 0 });
    return { came, units };
  }

  forgetExcept(saleIds: ReadonlySet<string>): void {
    for (const saleId of this.seen.keys()) if (!saleIds.has(saleId)) this.seen.delete(saleId);
  }

  /** Notes the number of an account, after its request was verified. */
  remember(saleId: string, authorization: string | undefined, number: number): void {
    if (authorization !== undefined && number > inDraw)
      this.presses.set(`${saleId} ${authorization}`, { number, isGuess: false });
  }

  /**
   * Whether the number that an account has if it takes part in the draw is not called yet. Accounts that joined later
   * have higher numbers, so the unverified account name in the token is enough.
   */
  isBeforeDrawn(document: SaleDocument, accountId: string, authorization: string): boolean {
    const waitingLine = this.waitingLines.of(document.saleId);
    const number = this.drawnNumberMin(document, accountId);
    if (number === null || !tooEarly(waitingLine, number)) return false;
    this.presses.set(`${document.saleId} ${authorization}`, { number, isGuess: true });
    return true;
  }

  /** The refusal for a request of which only the URL and this header are read, if its number is known and not called yet. */
  refusalUnread(saleId: string, authorization: string | undefined): Refusal | null {
    const waitingLine = authorization === undefined ? undefined : this.waitingLines.of(saleId);
    if (!waitingLine) return null;
    const press = this.presses.get(`${saleId} ${authorization}`);
    return press ? tooEarly(waitingLine, press.number, press.isGuess) : null;
  }
}

/** Earlier releases gave each account a place of its own, and did not write its pseudonym into the token. */
function pseudonymIn(document: SaleDocument, entry: EntryTokenClaims): string {
  const isOfAccount = typeof entry.number === 'number';
  const { accountId } = entry;
  return (entry.pseudonym ??= pseudonymOf(
    document.ridSecret,
    isOfAccount ? accountId : personKeyInSale(document, accountId),
  ));
}

/**
 * Returns the refusal for a number that is not called yet. Accepts a number that will be called within a second,
 * because this gateway's counter is a moment old. Seckill has the last word.
 */
function tooEarly(waitingLine: WaitingLine | undefined, number: number, isGuess = false): Refusal | null {
  const counter = waitingLine?.counter ?? 0;
  const perSecond = waitingLine?.stopped ? 0 : (waitingLine?.perSecond ?? 0);
  if (number > 0 && number <= counter + perSecond) return null;
  const waitMs = perSecond > 0 && number > 0 ? ((number - counter) / perSecond) * 1_000 : retryMinMs * 5;
  return refuse('RATE_LIMITED', 'number-not-called', {
    scope: 'sale',
    ...(number > 0 && !isGuess ? { number } : {}),
    counter,
    retryAfterMs: Math.round(Math.min(retryMaxMs, Math.max(retryMinMs, waitMs))),
  });
}
