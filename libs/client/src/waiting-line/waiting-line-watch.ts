import { isShown, onWake } from '../browser/wake.js';
import type { Client } from '../client.js';
import { entry, type HeldEntryToken } from '../entry/entry-token.js';
import { isTemporary, pause } from '../http/retry.js';
import type { Result } from '../http/refusal.js';
import { perClient } from '../per-client.js';
import type { SaleLine } from '../types.js';
import { nextLineLookMs, spread } from './pace.js';
import { isAhead, numberOf, placeOf, placeOfNewcomer, type Place, type PlaceState } from './place.js';

/** The pause between requests while the platform does not answer. */
const retryMs = 5_000;
/** A buyer who gets no number within this time sees the line without one. */
const numberWithinMs = 2_000;

/** Keeps the waiting line of one sale up to date. All parts of a page share it. */
export interface LineWatch {
  /** The buyer's place. Null without a login, and in a sale without a line. */
  readonly place: Place | null;
  /** Joins the line, if there is one, and calls back after each change until the returned function is called. */
  subscribe(callback: (place: Place | null) => void): () => void;
  /** Reads the line now. Call it after a login or logout, and after a refusal that contains a counter. */
  look(): Promise<void>;
}

const watchesOf = perClient(() => new Map<string, Watch>());

/** The buyer's place in a sale's waiting line, for pages that do not use `openSale`. */
export function lineWatch(client: Client, saleId: string): LineWatch {
  const watches = watchesOf(client);
  const watch = watches.get(saleId) ?? new Watch(client, saleId);
  watches.set(saleId, watch);
  return watch;
}

/** Waits while the buyer's number is not called. An abort ends it early. */
export async function untilCalled(client: Client, saleId: string, signal?: AbortSignal): Promise<void> {
  const watch = lineWatch(client, saleId);
  const called = new AbortController();
  const stop = watch.subscribe((place) => {
    if (!isAhead(place)) called.abort();
  });
  const end = (): void => called.abort();
  signal?.addEventListener('abort', end);
  if (!signal?.aborted) {
    await watch.look();
    if (isAhead(watch.place)) await untilAborted(called.signal);
  }
  signal?.removeEventListener('abort', end);
  stop();
}

/**
 * Whether a request would be useless now: the account waits for a number, because many others ask for one, or nothing can be bought until
 * the buyer's turn.
 * @param mayHold whether an earlier attempt may have succeeded. Then a request is useful: it returns the reservation
 */
export async function mustWait(client: Client, saleId: string, mayHold: boolean): Promise<boolean> {
  const watch = lineWatch(client, saleId);
  const useless: readonly (PlaceState | undefined)[] = mayHold ? ['joining'] : ['joining', 'paused', 'sold-out'];
  const isUseless = (): boolean => useless.includes(watch.place?.state);
  if (isUseless()) return true;
  if ((await soon(entry(client, saleId))) !== null) return false;
  // The platform may also be slow for another reason.
  await watch.look();
  return isUseless();
}

/** Whether the account is in a line whose units are all taken, and some may return. */
export async function isSoldOutInLine(client: Client, saleId: string): Promise<boolean> {
  const watch = lineWatch(client, saleId);
  await watch.look();
  return watch.place?.state === 'sold-out';
}

/** The value, or null if it takes long. */
const soon = <T>(value: Promise<T>): Promise<T | null> => Promise.race([value, pause(numberWithinMs).then(() => null)]);

const untilAborted = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener('abort', () => resolve(), { once: true });
  });

class Watch implements LineWatch {
  place: Place | null = null;
  readonly #subscribers = new Set<(place: Place | null) => void>();
  #looking: Promise<void> | null = null;
  /** Whether the page waits for its number. */
  #isJoining = false;
  /** The line as it was read last. */
  #line: SaleLine | null = null;
  readonly #timers: (() => void)[] = [];
  #stopWake = (): void => {};

  constructor(
    private readonly client: Client,
    private readonly saleId: string,
  ) {}

  readonly subscribe = (callback: (place: Place | null) => void): (() => void) => {
    const own = (place: Place | null): void => callback(place);
    this.#subscribers.add(own);
    if (this.#subscribers.size === 1) {
      // While a phone sleeps, timers stand still, and the buyer's number may be called.
      this.#stopWake = onWake(() => void this.look());
      void this.look();
    }
    return () => {
      if (!this.#subscribers.delete(own) || this.#subscribers.size > 0) return;
      this.#stopTimers();
      this.#stopWake();
    };
  };

  readonly look = (): Promise<void> => {
    this.#looking ??= this.#lookOnce().finally(() => (this.#looking = null));
    return this.#looking;
  };

  async #lookOnce(): Promise<void> {
    this.#stopTimers();
    const mine = await this.#entrySoon();
    if (mine === null) return this.#lookWithoutNumber(0);
    if (!mine.ok && isTemporary(mine)) return this.#lookWithoutNumber(Math.max(retryMs, mine.retryAfterMs ?? 0));
    if (!mine.ok || !mine.value.line) return this.#set(null);
    const line = await getLine(this.client, this.saleId);
    if (!line.ok) return this.#plan(Math.max(spread(retryMs), line.retryAfterMs ?? 0));
    this.#show(line.value, await this.#numberIn(mine.value, line.value));
    this.#plan(0);
  }

  /** The line begins to move at the opening. The clock shows that, so that the pages need not all poll in that second. */
  #show(line: SaleLine, number: number | null): void {
    const { clock } = this.client;
    const opensAtMs = Date.parse(line.opensAt);
    const hasOpened = line.state === 'drawn' && clock.isKnown && clock.now() >= opensAtMs;
    this.#line = hasOpened ? { ...line, state: 'calling' } : line;
    this.#set(placeOf(this.#line, number, this.place?.state));
    if (this.#line.state === 'drawn') this.#at(opensAtMs, () => clock.isKnown && this.#show(line, number));
  }

  /** The account's entry, or null if it takes long. Then the line is read again as soon as there is one. */
  async #entrySoon(): Promise<Result<HeldEntryToken> | null> {
    const joining = entry(this.client, this.saleId);
    const mine = await soon(joining);
    if (mine === null && !this.#isJoining) {
      this.#isJoining = true;
      void joining.then(async () => {
        this.#isJoining = false;
        // A look that is under way began without the number.
        await this.#looking;
        if (this.#subscribers.size > 0) void this.look();
      });
    }
    return mine;
  }

  /** Shows the end of the line to a buyer who has no number yet. @param againMs when to ask for one; 0 if the page asks already */
  async #lookWithoutNumber(againMs: number): Promise<void> {
    const line = await getLine(this.client, this.saleId);
    if (line.ok) {
      this.#line = line.value;
      this.#set(placeOfNewcomer(line.value));
    }
    if (againMs) this.#afterSync((nowMs) => this.#at(nowMs + againMs, () => void this.look()));
    else this.#plan(retryMs);
  }

  /** Returns the buyer's number. Pages that cannot compute it ask the gateway, spread over some seconds. */
  async #numberIn(mine: HeldEntryToken, line: SaleLine): Promise<number | null> {
    const number = await numberOf(mine.line!, line);
    if (number !== null || !line.draw) return number;
    await pause(Math.random() * retryMs);
    const again = await entry(this.client, this.saleId, mine.token);
    return again.ok ? (again.value.line?.number ?? null) : null;
  }

  #set(place: Place | null): void {
    if (place === null && this.place === null) return;
    this.place = place;
    for (const callback of this.#subscribers) callback(place);
  }

  /** Plans the next poll. A hidden page makes only those that the buyer's turn needs. @param leastMs after a failure */
  #plan(leastMs: number): void {
    this.#afterSync((nowMs) => {
      const { place } = this;
      const line = this.#line;
      const after = (pace: Pick<SaleLine, 'lookAgainMs'>, callback: () => void): void => {
        const pauseMs =
          place && line ? nextLineLookMs(place, { ...line, ...pace }, nowMs) : spread(pace.lookAgainMs ?? 0);
        if (pauseMs !== null) this.#at(nowMs + Math.max(leastMs, pauseMs), callback);
      };
      const look = (): void => void this.look();
      // Until the page has read the line, it cannot know how near the turn is.
      after(line ?? {}, () => (isShown() || !line ? look() : after({ lookAgainMs: Infinity }, look)));
    });
  }

  /** Times of the device's clock would be wrong once the platform's time is known. */
  #afterSync(callback: (nowMs: number) => void): void {
    this.#at(0, () => callback(this.client.clock.now()));
  }

  #at(timeMs: number, callback: () => void): void {
    if (this.#subscribers.size > 0) this.#timers.push(this.client.clock.at(timeMs, callback));
  }

  #stopTimers(): void {
    for (const stop of this.#timers.splice(0)) stop();
  }
}

const getLine = (client: Client, saleId: string) =>
  client.request<SaleLine>(`/v1/sales/${encodeURIComponent(saleId)}/line`, { anonymous: true });
