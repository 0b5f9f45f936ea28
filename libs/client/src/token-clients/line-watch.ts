import { onWake } from '../browser/wake.js';
import type { Client } from '../client.js';
import { entry, type HeldEntryToken } from '../entry/entry-token.js';
import { isTemporary, pause } from '../http/retry.js';
import { perClient } from '../per-client.js';
import type { SaleLine } from '../types.js';
import { nextLineLookMs, spread } from './pace.js';
import { numberOf } from './drawn-number.js';
import { placeOf, placeOfNewcomer, type Place } from './place.js';

/** The pause between requests while the platform does not answer. */
const retryMs = 5_000;

/**
 * Keeps the waiting line of one sale up to date. All parts of a page share it.
 * @deprecated Use the `SaleSession` from `openSale`, whose view has the buyer's `entry` and `place`.
 */
export interface LineWatch {
  /** The buyer's place. Null without a login, and in a sale without a line. */
  readonly place: Place | null;
  /** Joins the line, if there is one, and calls back after each change until the returned function is called. */
  subscribe(callback: (place: Place | null) => void): () => void;
  /** Reads the line now. Call it after a login or logout, and after a refusal that contains a counter. */
  look(): Promise<void>;
}

const watchesOf = perClient(() => new Map<string, Watch>());

/**
 * Takes a place without saying what the buyer wants, and follows the counter.
 * @deprecated Use `joinQueue`, which works even if the page is closed, and follow the entry with `openSale`.
 */
export function lineWatch(client: Client, saleId: string): LineWatch {
  const watches = watchesOf(client);
  const watch = watches.get(saleId) ?? new Watch(client, saleId);
  watches.set(saleId, watch);
  return watch;
}

class Watch implements LineWatch {
  place: Place | null = null;
  readonly #subscribers = new Set<(place: Place | null) => void>();
  #looking: Promise<void> | null = null;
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
    const mine = await entry(this.client, this.saleId, true);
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

  /** Shows the end of the line to a buyer who has no number yet. @param againMs when to ask for one */
  async #lookWithoutNumber(againMs: number): Promise<void> {
    const line = await getLine(this.client, this.saleId);
    if (line.ok) {
      this.#line = line.value;
      this.#set(placeOfNewcomer(line.value));
    }
    this.#afterSync((nowMs) => this.#at(nowMs + againMs, () => void this.look()));
  }

  /** Returns the buyer's number. Pages that cannot compute it ask the gateway, spread over some seconds. */
  async #numberIn(mine: HeldEntryToken, line: SaleLine): Promise<number | null> {
    const number = await numberOf(mine.line!, line);
    if (number !== null || !line.draw) return number;
    await pause(Math.random() * retryMs);
    const again = await entry(this.client, this.saleId, true, mine.token);
    return again.ok ? (again.value.line?.number ?? null) : null;
  }

  #set(place: Place | null): void {
    if (place === null && this.place === null) return;
    this.place = place;
    for (const callback of this.#subscribers) callback(place);
  }

  /** Plans the next poll. @param leastMs after a failure */
  #plan(leastMs: number): void {
    this.#afterSync((nowMs) => {
      const { place } = this;
      const line = this.#line;
      const pauseMs = place && line ? nextLineLookMs(place, line, nowMs) : 0;
      if (pauseMs !== null) this.#at(nowMs + Math.max(leastMs, pauseMs), () => void this.look());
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
