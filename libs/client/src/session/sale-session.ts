import type { Client } from '../client.js';
import { prepareEntry } from '../entry/entry-token.js';
import { lookAgainMsOf, recallPlace } from '../entry/newcomers.js';
import { cancel, pay } from '../orders.js';
import type { Refusal, Result } from '../http/refusal.js';
import { lineWatch } from '../waiting-line/waiting-line-watch.js';
import { secondaryFactor, spread } from '../waiting-line/pace.js';
import type { Place } from '../waiting-line/place.js';
import { notWanted, reserve, type ReserveOptions } from '../reserve/reserve.js';
import { totalOf, type TotalOptions } from '../reserve/total.js';
import { enterCode, getSale } from '../sales.js';
import type { Accepted, Payment, ReservationItem, Sale, Schemas } from '../types.js';
import { isShown, onWake } from '../browser/wake.js';
import { failedLoad, firstLoad } from './first-load.js';
import { MyReservations, queued } from './my-reservations.js';
import { canReserveIn, isRaffle, mineIn, phaseInLine, phaseOf, type SalePhase, type SaleView } from './sale-view.js';
import { hasPaidForAll, nextStockLookMs } from './stock-pace.js';
import { isWaitOver, mayComeBack, returnLookMaxMs } from './unit-returns.js';

export interface SessionReserveOptions extends TotalOptions {
  /** For a buyer with a place in the line: if an item is sold out but may come back, the request stays in `wanted` until it does. */
  waitsForReturns?: boolean;
}

/** The logic of a sale's page, without its appearance. It sends requests only while it has subscribers. */
export interface SaleSession {
  readonly view: SaleView;
  /** Calls back after each change of `view`. @returns stop */
  readonly subscribe: (callback: () => void) => () => void;
  /**
   * Reserves up to 20 items in one order: all or none. In a waiting line, they are reserved at the buyer's turn. The order costs at most
   * `maxTotal`, by default what the view shows now.
   */
  readonly reserve: (items: readonly ReservationItem[], options?: SessionReserveOptions) => Promise<Result<Accepted>>;
  /** Cancels what would be reserved when the buyer's number is called. The place in the line is kept. */
  readonly stopWanting: () => void;
  /** Gets the account's place at once. For buyers without a number who have joined on another device. */
  readonly recallPlace: () => void;
  /** Enters an invitation code, if the view says `needsCode`. */
  readonly enterCode: (code: string) => Promise<Result<{ saleId: string }>>;
  /** Starts a payment. Send the buyer to `redirectUrl`. */
  readonly pay: (orderId: string, payment?: Schemas['PaymentRequest']) => Promise<Result<Payment>>;
  /** Cancels an order that is not paid. */
  readonly cancel: (orderId: string) => Promise<Result<Schemas['OrderCancelled']>>;
  /** Loads the sale and the reservations now. Call it after a login or logout. */
  readonly refresh: () => Promise<void>;
  /** Removes all subscribers. */
  readonly close: () => void;
}

/** Returns the session of a sale. While it has subscribers, it loads the sale, joins its line, and follows the buyer's reservations. */
export const openSale = (client: Client, saleId: string): SaleSession => new Session(client, saleId);

class Session implements SaleSession {
  view: SaleView = {
    sale: null,
    phase: 'loading',
    reservations: [],
    toPay: null,
    isLoggedIn: false,
    canReserve: null,
    needsCode: false,
    repeated: null,
    place: null,
    wanted: null,
    busy: null,
    refusal: null,
    outdated: null,
  };
  readonly #subscribers = new Map<object, () => void>();
  #reservations: MyReservations | null = null;
  readonly #failures = new Map<string, Refusal>();
  /** The phase by the stock alone, without regard to the waiting line. */
  #stockPhase: SalePhase = 'loading';
  #timer: ReturnType<typeof setTimeout> | undefined;
  #stopWake = (): void => {};
  #stopTimes = (): void => {};
  #stopLine: (() => void) | null = null;
  /** Aborts the last attempt if it still waits for the buyer's turn. */
  #waiting = new AbortController();
  /** Called after each poll of the stock, while a request waits for units to come back. */
  #onStock: (() => void) | null = null;
  /** The times and the account for which the opening is prepared. */
  #prepared = '';
  #account: string | null = null;
  #failedLoads = 0;

  constructor(
    private readonly client: Client,
    private readonly saleId: string,
  ) {}

  readonly subscribe = (callback: () => void): (() => void) => {
    const subscription = {};
    this.#subscribers.set(subscription, callback);
    if (this.#subscribers.size === 1) this.#start();
    return () => {
      if (this.#subscribers.delete(subscription) && this.#subscribers.size === 0) this.#stop();
    };
  };

  readonly reserve = async (
    items: readonly ReservationItem[],
    { maxTotal, waitsForReturns = false }: SessionReserveOptions = {},
  ): Promise<Result<Accepted>> => {
    this.stopWanting();
    const { signal } = (this.#waiting = new AbortController());
    this.#set({ busy: 'reserving', refusal: null, repeated: null });
    const held = new Set(this.view.reservations.map(({ id }) => id));
    const result = await this.#reserveOrWait(items, waitsForReturns, {
      signal,
      maxTotal: maxTotal === undefined ? this.view.sale && totalOf(this.view.sale, items) : maxTotal,
      onWait: () => signal.aborted || this.#set({ busy: null, wanted: items }),
    });
    if (signal.aborted) {
      // The request was already on its way when the buyer took it back.
      if (result.ok) this.#reservations?.add(queued(this.saleId, items, result.value));
      return result;
    }
    this.#set({ busy: null, wanted: null, refusal: result.ok ? null : result });
    if (!result.ok && result.code === 'NOT_ELIGIBLE') this.#set({ needsCode: true });
    // In a crowd, the next poll may be minutes away.
    if (!result.ok && (result.code === 'SOLD_OUT' || result.code === 'PRICE_CHANGED')) void this.#look();
    if (result.ok && held.has(result.value.reservationId)) this.#set({ repeated: result.value.reservationId });
    else if (result.ok) this.#reservations?.add(queued(this.saleId, items, result.value));
    else if (result.code === 'OUTCOME_UNKNOWN') this.#reservations?.add(result.reservationId);
    return result;
  };

  readonly stopWanting = (): void => {
    if (this.view.wanted === null) return;
    this.#waiting.abort();
    this.#set({ wanted: null });
  };

  readonly recallPlace = (): void => recallPlace(this.client, this.saleId);

  readonly enterCode = async (code: string): Promise<Result<{ saleId: string }>> => {
    const result = await enterCode(this.client, this.saleId, code);
    this.#set(result.ok ? { needsCode: false, refusal: null } : { refusal: result });
    return result;
  };

  readonly pay = (orderId: string, payment?: Schemas['PaymentRequest']): Promise<Result<Payment>> =>
    this.#act('paying', () => pay(this.client, orderId, payment));

  readonly cancel = async (orderId: string): Promise<Result<Schemas['OrderCancelled']>> => {
    const result = await this.#act('cancelling', () => cancel(this.client, orderId));
    // The order was paid meanwhile, or its payment is being confirmed.
    if (!result.ok && result.code === 'INVALID_TRANSITION') void this.#reservations?.load();
    return result;
  };

  readonly refresh = async (): Promise<void> => {
    const loading = this.#load();
    // The entry token and the list of reservations carry the time, so a buyer who is logged in need not ask for it.
    const synced = this.client.clock.sync(loading);
    if (await loading) return;
    // Only the platform's clock can tell that the sale has not opened, because the stock may be from a cache.
    await synced;
    if (this.view.phase !== 'upcoming') await this.#reservations?.load();
  };

  readonly close = (): void => {
    this.#subscribers.clear();
    this.#stop();
  };

  async #reserveOrWait(
    items: readonly ReservationItem[],
    waitsForReturns: boolean,
    options: ReserveOptions & { signal: AbortSignal },
  ): Promise<Result<Accepted>> {
    const { client, saleId } = this;
    for (;;) {
      const result = await reserve(client, saleId, items, options);
      if (!waitsForReturns || !mayComeBack(result) || !lineWatch(client, saleId).place?.number) return result;
      options.onWait?.();
      await this.#untilBack(items, options.signal);
      if (options.signal.aborted) return notWanted;
    }
  }

  /** Waits for a poll that shows the items again. The first one does not count, because a cache may still have them. */
  #untilBack(items: readonly ReservationItem[], signal: AbortSignal): Promise<void> {
    if (signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      let polls = 0;
      const end = (): void => {
        signal.removeEventListener('abort', end);
        this.#onStock = null;
        resolve();
      };
      signal.addEventListener('abort', end);
      this.#onStock = () => (++polls > 1 || this.view.phase === 'ended') && isWaitOver(this.view, items) && end();
      void this.#look();
    });
  }

  /** @returns whether it has loaded the reservations. Before the opening there are none */
  async #load(): Promise<boolean> {
    await this.#look();
    const line = this.#lookAtLine();
    const hasOpened = this.view.phase !== 'upcoming';
    await (hasOpened ? this.#reservations?.load() : line);
    return hasOpened;
  }

  /** Looks once when the page is shown again. A buyer who still waits for the turn has reserved nothing meanwhile. */
  async #wake(): Promise<void> {
    this.#failedLoads = 0;
    const looks = Promise.all([this.#look(), this.#lookAtLine()]);
    // The time to pay runs, so a reservation does not wait for the stock.
    if (this.view.reservations.length === 0 && !this.#failures.has('reservations')) await looks;
    const { phase, place, reservations } = this.view;
    const isWaiting = place?.state === 'waiting' && reservations.length === 0 && !this.#failures.has('reservations');
    if (phase !== 'upcoming' && !isWaiting) await this.#reservations?.load();
  }

  async #lookAtLine(): Promise<void> {
    if (this.#stopLine) await lineWatch(this.client, this.saleId).look();
  }

  #start(): void {
    this.#reservations = new MyReservations(
      this.client,
      this.saleId,
      (reservations, listed) => {
        const isHeld = reservations.some(({ id, terminal }) => id === this.view.repeated && !terminal);
        this.#set({ ...mineIn(this.view.sale, reservations), listed, ...(isHeld ? {} : { repeated: null }) });
      },
      (of, refusal) => this.#report(of, refusal),
    );
    this.#stopWake = onWake(() => void this.#wake());
    void this.refresh();
  }

  #stop(): void {
    clearTimeout(this.#timer);
    this.#stopWake();
    this.#stopTimes();
    this.#stopLine?.();
    this.#stopLine = null;
    this.stopWanting();
    this.#reservations?.stop();
    this.#reservations = null;
    this.#prepared = '';
  }

  #set(changes: Partial<SaleView>): void {
    this.view = { ...this.view, ...changes };
    for (const callback of this.#subscribers.values()) callback();
  }

  #report(of: string, refusal: Refusal | null): void {
    if (refusal) this.#failures.set(of, refusal);
    else if (!this.#failures.delete(of)) return;
    this.#set({ outdated: [...this.#failures.values()][0] ?? null });
  }

  async #act<T>(busy: SaleView['busy'], run: () => Promise<Result<T>>): Promise<Result<T>> {
    this.#set({ busy, refusal: null });
    const result = await run();
    this.#set({ busy: null, refusal: result.ok ? null : result });
    return result;
  }

  /** Loads the sale now, and regularly from then on. */
  async #look(): Promise<void> {
    const response = await (this.view.sale ? getSale : firstLoad)(this.client, this.saleId);
    if (this.#subscribers.size === 0) return;
    if (!response.ok && !this.view.sale) return this.#notLoaded(response);
    this.#report('sale', response.ok ? null : response);
    if (response.ok) {
      this.#set({ sale: response.value, ...mineIn(response.value, this.view.reservations) });
      await this.#prepare(response.value);
      this.#setPhase();
      this.#onStock?.();
    }
    const { sale, place } = this.view;
    const lookAgainMs = lookAgainMsOf(this.client, this.saleId);
    const pauseMs = nextStockLookMs({
      phase: this.#stockPhase,
      place,
      isRaffle: isRaffle(sale),
      isAtLimit: hasPaidForAll(this.view),
      lookAgainMs,
    });
    if (pauseMs !== null) this.#lookIn(this.#onStock ? Math.min(pauseMs, returnLookMaxMs) : pauseMs);
  }

  async #notLoaded(response: Refusal): Promise<void> {
    const { refusal, againMs } = await failedLoad(this.client, response, ++this.#failedLoads);
    if (this.#subscribers.size === 0 || this.view.sale) return;
    this.#report('sale', refusal);
    if (againMs === null) clearTimeout(this.#timer);
    else this.#lookIn(spread(againMs));
  }

  #lookIn(ms: number): void {
    clearTimeout(this.#timer);
    // A hidden page waits until it is shown again, which refreshes it. Only a request for returned units cannot wait.
    this.#timer = setTimeout(() => void ((isShown() || this.#onStock) && this.#look()), ms);
  }

  readonly #setPhase = (): void => {
    const { sale } = this.view;
    if (!sale) return;
    const { clock } = this.client;
    const before = this.#stockPhase;
    const next = (this.#stockPhase = phaseOf(sale, clock.isKnown ? clock.now() : null));
    // A raffle has no line, and nobody reserves in it.
    if (isRaffle(sale)) return this.#set({ phase: next });
    if (next !== before) {
      // The sale has sold out, or units have returned. Not at the opening, when all pages would send this request at the same time.
      if (before !== 'upcoming') void this.#lookAtLine();
      // The next poll is up to 45 s away. A buyer in the line reads the stock at the turn.
      else if (!this.view.place)
        this.#lookIn((1_000 + secondaryFactor * lookAgainMsOf(this.client, this.saleId)) * Math.random());
    }
    this.#showPhase();
    if (next === 'ended') this.#stopLine?.();
    else this.#stopLine ??= lineWatch(this.client, this.saleId).subscribe(this.#showPlace);
  };

  readonly #showPlace = (place: Place | null): void => {
    const before = this.view.place?.state;
    // Units that come back go to the list, so nobody has to wait in the line for them.
    const isOver = this.view.sale?.returns === 'list' && place?.state === 'sold-out' && !place.nextUnitsAt;
    const shown = isOver ? null : place;
    // In one change, because subscribers act on each view that they see.
    this.#set({ place: shown, ...this.#phaseAt(shown) });
    // The stock of a waiting buyer may be old, and decides what the page offers after the wait.
    const state = this.view.place?.state;
    if (before && state !== before && (!state || state === 'called' || state === 'over')) void this.#look();
  };

  #showPhase(): void {
    const { phase, canReserve } = this.#phaseAt(this.view.place);
    if (phase !== this.view.phase || canReserve !== this.view.canReserve) this.#set({ phase, canReserve });
  }

  #phaseAt(place: Place | null): Pick<SaleView, 'phase' | 'canReserve'> {
    const phase = phaseInLine(this.#stockPhase, place);
    return { phase, canReserve: canReserveIn(phase, place) };
  }

  /** Prepares the entry token for the opening, once for each login and each change of the times. */
  async #prepare(sale: Sale): Promise<void> {
    const { opensAt, closesAt } = sale;
    const account = await this.client.account();
    // What one account has chosen must not be reserved for the next account.
    if (account !== this.#account) this.stopWanting();
    if (account !== this.#account) this.#set({ needsCode: false, isLoggedIn: account !== null });
    this.#account = account;
    const wanted = [account, opensAt, closesAt].join(' ');
    if (wanted === this.#prepared) return;
    // The buyer's place depends on the account and on the times.
    void this.#lookAtLine();
    this.#prepared = wanted;
    this.#stopTimes();
    const stops = [
      ...(isRaffle(sale) ? [] : [prepareEntry(this.client, sale)]),
      ...[opensAt, closesAt].map((time) => this.client.clock.at(Date.parse(time), this.#setPhase)),
    ];
    this.#stopTimes = () => stops.forEach((stop) => stop());
  }
}
