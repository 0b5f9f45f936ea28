import type { Client } from '../client.js';
import { entryToken, preparePuzzle } from '../entry/entry-token.js';
import { cancel, pay } from '../orders.js';
import { isWorthShowing, notWanted, type Refusal, type Result } from '../http/refusal.js';
import { MyEntry } from '../queue/my-entry.js';
import { untilDecided } from '../queue/outcome.js';
import { placeOfEntry } from '../queue/progress.js';
import { isPending } from '../queue/queue-entry.js';
import { spread } from '../http/spread.js';
import { isSame } from '../reserve/attempt.js';
import { submit, type Joined } from '../reserve/submit.js';
import { totalOf } from '../reserve/total.js';
import { enterCode, getSale, lookAgainMsOf } from '../sales.js';
import type { Accepted, Payment, QueueExit, ReservationItem, Sale, Schemas } from '../types.js';
import type { TabChannel } from '../browser/tabs.js';
import { isShown, onWake } from '../browser/wake.js';
import { failedLoad, firstLoad } from './first-load.js';
import { MyReservations, queued } from './my-reservations.js';
import { canReserveIn, emptyView, isRaffle, mineIn, phaseOf, type SaleView } from './sale-view.js';
import { hasPaidForAll, secondaryFactor, stockLookMs } from './stock-pace.js';
import type { SaleSession, SessionReserveOptions } from './types.js';

export type { SaleSession, SessionReserveOptions };

/** Returns the session of a sale. While it has subscribers, it follows the sale, and the buyer's queue entry and reservations. */
export const openSale = (client: Client, saleId: string): SaleSession => new Session(client, saleId);

class Session implements SaleSession {
  view = emptyView;
  readonly #subscribers = new Map<object, () => void>();
  #reservations: MyReservations | null = null;
  readonly #failures = new Map<string, Refusal>();
  readonly #mine: MyEntry;
  #tabs: TabChannel | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #stopWake = (): void => {};
  #stopTimes = (): void => {};
  /** The last call of `reserve`. Aborting it stops its requests, but not an entry that it has already made. */
  #press = { items: [] as readonly ReservationItem[], waiting: new AbortController() };
  #pendingCalls = 0;
  /** Ends the subscription that follows the queue for callers who have not subscribed. */
  #unfollow: (() => void) | undefined;
  /** Ends the wait for a turn to pay. */
  #paying: AbortController | undefined;
  /** The times and the account for which the opening is prepared. */
  #prepared = '';
  #account: string | null = null;
  #failedLoads = 0;

  constructor(
    private readonly client: Client,
    private readonly saleId: string,
  ) {
    this.#mine = new MyEntry(
      client,
      saleId,
      () => this.#look(),
      (id) => this.view.reservations.find((one) => one.id === id),
    );
  }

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
    options: SessionReserveOptions = {},
  ): Promise<Result<Accepted>> => {
    const { sale, canReserve, busy, reservations } = this.view;
    const { maxTotal = sale && totalOf(sale, items), waitsForReturns = false } = options;
    if (busy !== 'reserving' || !isSame(items, this.#press.items)) {
      this.#press.waiting.abort();
      this.#press = { items, waiting: new AbortController() };
    }
    const { signal } = this.#press.waiting;
    this.#pendingCalls++;
    this.#set({ busy: 'reserving', refusal: null, repeated: null, exit: null });
    const isGone = items.some(({ itemId }) => sale?.items.some(({ id, soldOut }) => id === itemId && soldOut));
    const request = await submit(this.client, this.saleId, items, {
      ...options,
      maxTotal,
      signal,
      mine: this.#mine,
      isChange: busy === 'reserving' || isPending(this.#mine.entry),
      joins: canReserve === 'at-turn' || (waitsForReturns && isGone),
      onWait: () => signal.aborted || this.#set({ busy: null, wanted: items, ...this.#entryView() }),
      onOverload: () => signal.aborted || this.#set({ isRetrying: true }),
      ...(options.keepsEntry && { guardEntry: (join) => this.#joinIfFree(items, join) }),
    });
    const isQueued = !('ok' in request);
    if (isQueued) this.#tabs?.send(null);
    if (!signal.aborted) {
      this.#set({ busy: null, isRetrying: false, wanted: null, ...this.#entryView() });
      if ((isQueued || isPending(this.#mine.entry)) && this.#subscribers.size === 0)
        this.#unfollow = this.subscribe(() => {});
    }
    const result = isQueued ? await untilDecided(this.#mine, request) : request;
    if (result.ok) {
      const { reservationId } = result.value;
      if (reservations.some(({ id }) => id === reservationId)) this.#set({ repeated: reservationId });
      else this.#reservations?.add(queued(this.saleId, result.value.items ?? items, result.value));
    } else {
      if (!signal.aborted && isWorthShowing(result)) this.#refuse(result, items);
      if ('reservationId' in result && result.reservationId) this.#reservations?.add(result.reservationId);
    }
    if (--this.#pendingCalls === 0) this.#unfollow?.();
    return result;
  };

  readonly leaveQueue = async (): Promise<Result<QueueExit>> => {
    const { busy, place } = this.view;
    // With an entry, `reserve` keeps waiting for the result, which may still be an order.
    if (busy || !place) this.#press.waiting.abort();
    const result = await this.#act('cancelling', () => this.#mine.leave());
    this.#tabs?.send(null);
    if (result.ok) this.#set({ exit: result.value.result, wanted: null, ...this.#entryView() });
    return result;
  };

  readonly stopWanting = (): void => {
    const press = this.#press;
    // If `reserve` follows at once, the buyer is changing the request and must keep the rank.
    if (this.view.wanted) void Promise.resolve().then(() => void (press === this.#press && this.leaveQueue()));
  };

  readonly recallPlace = (): void => void this.#mine.read();

  readonly enterCode = async (code: string): Promise<Result<{ saleId: string }>> => {
    const result = await enterCode(this.client, this.saleId, code);
    this.#set(result.ok ? { needsCode: false, refusal: null } : { refusal: result });
    return result;
  };

  readonly pay = async (orderId: string, payment?: Schemas['PaymentRequest']): Promise<Result<Payment>> => {
    this.#paying?.abort();
    const paying = (this.#paying = new AbortController());
    const onWait = (paymentWaitMs: number): void => {
      if (this.view.reservations.some(({ id, state }) => id === orderId && state !== 'ORDERED' && state !== 'QUEUED'))
        paying.abort();
      if (paying.signal.aborted) return;
      if (!this.view.paymentWaitMs) void this.#reservations?.reread(orderId);
      this.#set({ paymentWaitMs });
    };
    this.#set({ busy: 'paying', refusal: null });
    const result = await pay(this.client, orderId, payment, { onWait, signal: paying.signal });
    if (paying !== this.#paying) return result;
    const { busy } = this.view;
    const refusal = result.ok || result === notWanted ? null : result;
    this.#set({ busy: busy === 'paying' ? null : busy, paymentWaitMs: undefined, refusal });
    return result;
  };

  readonly cancel = async (orderId: string): Promise<Result<Schemas['OrderCancelled']>> => {
    this.#paying?.abort();
    const result = await this.#act('cancelling', () => cancel(this.client, orderId));
    // The order was paid meanwhile, or its payment is being confirmed.
    if (!result.ok && result.code === 'INVALID_TRANSITION') void this.#reservations?.load();
    return result;
  };

  readonly refresh = async (): Promise<void> => {
    // The buyer may have just logged in.
    for (const [of, { code }] of this.#failures) if (code === 'UNAUTHENTICATED') this.#report(of, null);
    if (this.view.refusal?.code === 'UNAUTHENTICATED') this.#set({ refusal: null });
    const loading = this.#load();
    // The entry token and the list of reservations carry the time, so a buyer who is logged in need not ask for it.
    const synced = this.client.clock.sync(loading);
    if (await loading) return;
    // Only the platform's clock can tell that the sale has not opened, because the stock may be from a cache.
    await synced;
    this.#mine.schedule();
    if (this.view.phase !== 'upcoming') await this.#reservations?.load();
  };

  readonly close = (): void => {
    this.#subscribers.clear();
    this.#stop();
  };

  /** Reads the entry first, because the buyer may have just logged in, or joined on another device. */
  async #joinIfFree(items: readonly ReservationItem[], join: () => Promise<Joined>): Promise<Joined> {
    await this.#mine.read();
    const { entry, failure } = this.#mine;
    return isPending(entry) && !isSame(entry.items, items) ? 'direct' : (failure ?? join());
  }

  #refuse(refusal: Refusal, refusedItems: readonly ReservationItem[]): void {
    this.#set({ refusal, refusedItems, needsCode: this.view.needsCode || refusal.code === 'NOT_ELIGIBLE' });
    // In a crowd, the next poll may be minutes away.
    if (refusal.code === 'SOLD_OUT' || refusal.code === 'PRICE_CHANGED') void this.#look();
  }

  /** @returns whether it has loaded the reservations. Before the opening there are none */
  async #load(): Promise<boolean> {
    void this.client.account().then((account) => this.#mine.setAccount(account));
    await this.#look();
    const hasOpened = this.view.phase !== 'upcoming';
    await this.#loadMine();
    return hasOpened;
  }

  /** Looks once when the page is shown again. */
  async #wake(): Promise<void> {
    this.#failedLoads = 0;
    // The sale may have opened during the sleep, and the network takes a moment to return.
    this.#setPhase();
    const look = this.#look();
    // The time to pay runs, so a reservation does not wait for the stock.
    if (this.view.reservations.length === 0 && !this.#failures.has('reservations') && !this.view.place) await look;
    await this.#loadMine();
  }

  /** The list has an order's payment too, so it comes first, unless the buyer is waiting for the entry's result. */
  async #loadMine(): Promise<void> {
    const isListed = this.view.phase !== 'upcoming' || this.#failures.has('reservations');
    const listing = isListed && this.#reservations?.load();
    if (!this.view.place) await listing;
    if (this.#reservations) await Promise.all([listing, this.#mine.read()]);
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
    this.#mine.onChange = this.#showEntry;
    this.#tabs = this.client.tabs.channel(`queue ${this.saleId}`, () => {
      // The other tab's message can arrive before what it has written to the storage.
      this.#mine.expectQueue();
      this.recallPlace();
    });
    this.#stopWake = onWake(() => this.#wake());
    void this.refresh();
  }

  #stop(): void {
    this.#paying?.abort();
    clearTimeout(this.#timer);
    this.#stopWake();
    this.#stopTimes();
    this.#press.waiting.abort();
    this.#set({ busy: null, isRetrying: false });
    this.#mine.stop();
    this.#tabs?.close();
    this.#tabs = null;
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
      if (this.client.clock.isEstimate) await this.client.clock.sync();
      this.#setPhase();
      this.#mine.see(response.value);
    }
    const { sale, phase } = this.view;
    const lookAgainMs = lookAgainMsOf(this.client, this.saleId);
    const pauseMs = stockLookMs({
      phase,
      isRaffle: isRaffle(sale),
      hasQueue: response.ok && !!sale?.queue,
      isAtLimit: hasPaidForAll(this.view),
      areUnitsDue: sale?.items.some(({ nextUnitsAt }) => nextUnitsAt && nextUnitsAt <= sale.asOf) ?? false,
      lookAgainMs,
    });
    if (pauseMs !== null) this.#lookIn(pauseMs);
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
    // A hidden page waits until it is shown again, which refreshes it. A waiting entry has its own schedule, even while hidden.
    this.#timer = setTimeout(
      () => void ((this.view.place ? this.#failures.has('sale') : isShown()) && this.#look()),
      ms,
    );
  }

  readonly #setPhase = (): void => {
    const { sale, phase: before } = this.view;
    if (!sale) return;
    const { clock } = this.client;
    const phase = phaseOf(sale, clock.isKnown ? clock.now() : null);
    this.#set({ phase, ...this.#entryView(phase) });
    if (before !== 'upcoming' || phase === before || isRaffle(sale)) return;
    // The next poll can be minutes away, and timers may have stood still while the device slept.
    this.#mine.schedule();
    this.#lookIn((1_000 + secondaryFactor * lookAgainMsOf(this.client, this.saleId)) * Math.random());
  };

  readonly #showEntry = (): void => {
    const { entry, order, failure } = this.#mine;
    const { entry: before, place, busy, refusal } = this.view;
    this.#report('entry', failure);
    if (entry === before && !this.#mine.estimateAt(this.view.sale)) return;
    const isRemoved = place && entry === null && !busy;
    // A refused change is no longer news once the entry has changed in another way.
    const isUnchanged =
      entry?.enteredAt === before?.enteredAt &&
      entry?.state === before?.state &&
      entry?.skipReason === before?.skipReason;
    this.#set({
      ...this.#entryView(),
      ...(entry?.state === 'WAITING' || entry === undefined || isRemoved ? { exit: isRemoved ? 'removed' : null } : {}),
      refusal: isUnchanged ? refusal : null,
    });
    if (order && !this.view.reservations.some(({ id }) => id === order.id)) this.#reservations?.add(order);
    if (order && place) this.#tabs?.send(null);
    if (place && !this.view.place) this.#lookIn(order ? spread(1_000) : 0);
  };

  #entryView(phase = this.view.phase): Partial<SaleView> {
    const { sale } = this.view;
    const { entry } = this.#mine;
    const canReserve = sale && canReserveIn(phase, sale, isPending(entry));
    if (!sale || !isPending(entry)) return { entry, canReserve, place: null, ...(this.view.place && { wanted: null }) };
    const wanted = entry.items.map(({ itemId, quantity }) => ({ itemId, quantity }));
    const estimate = this.#mine.estimateAt(sale) ?? this.#mine.movedUpAt(sale);
    return { entry, canReserve, place: placeOfEntry(entry, sale, phase, estimate), wanted };
  }

  /** Prepares for the opening, once for each login and each change of the times. */
  async #prepare(sale: Sale): Promise<void> {
    const { client } = this;
    const { opensAt, closesAt } = sale;
    const account = await client.account();
    if (account !== this.#account) {
      // The refusal asked for this login, or was meant for the previous account.
      const isStale = this.view.refusal?.code === 'UNAUTHENTICATED' ? account !== null : this.#account !== null;
      this.#set({ needsCode: false, isLoggedIn: account !== null, ...(isStale && { refusal: null }) });
      // A shop's login can change without a call of `refresh`.
      if (this.#mine.entry !== undefined) this.recallPlace();
    }
    this.#account = account;
    // Joining a queue needs no entry token.
    const isDirect = sale.state === 'OPEN' && !sale.queue && !this.#mine.hasQueue && !isRaffle(sale);
    // The pages of a first-come sale must not all prepare again in the middle of its rush.
    const wanted = [account, opensAt, closesAt, sale.firstCome || isDirect].join(' ');
    if (wanted === this.#prepared) return;
    this.#prepared = wanted;
    this.#stopTimes();
    const stops = [opensAt, closesAt].map((time) => client.clock.at(Date.parse(time), this.#setPhase));
    if (!isRaffle(sale)) stops.push(preparePuzzle(client, sale, () => !!this.view.place));
    if (isDirect) stops.push(client.clock.at(0, () => void entryToken(client, this.saleId)));
    this.#stopTimes = () => stops.forEach((stop) => stop());
  }
}
