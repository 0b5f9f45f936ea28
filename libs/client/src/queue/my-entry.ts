import { backOffMs } from '../back-off.js';
import type { Client } from '../client.js';
import { notWanted, type Refusal, type Result } from '../http/refusal.js';
import { getReservation } from '../orders.js';
import { isSame } from '../reserve/attempt.js';
import type { QueueEntry, QueueExit, Reservation, ReservationItem, Sale } from '../types.js';
import { spread } from '../http/spread.js';
import type { Estimate } from './estimate.js';
import { mayHaveWon, nextCheck, shouldEstimate, type Check, type Waiting } from './next-check.js';
import { movedUp, progressOf } from './progress.js';
import { getQueueEntry, isPending, joinQueue, lacksQueue, leaveQueue, type QueueOptions } from './queue-entry.js';

/** The pause after a failed read, which doubles with each further one. */
const retryMs = { first: 400, max: 30_000 };

/** What one call of `reserve` has put in the queue. Other calls, tabs and devices share the entry, and can change it at any time. */
export interface QueuedRequest {
  account: string;
  items: readonly ReservationItem[];
  allowPartial?: boolean;
  essentialItemIds?: readonly string[] | undefined;
  waitsForReturns?: boolean;
  /** Once it aborts, the call no longer leaves the queue by itself. */
  signal?: AbortSignal;
}

/** Keeps the buyer's queue entry up to date. It only observes: the server allocates units whether or not anyone is watching. */
export class MyEntry {
  /** Undefined until it is known. */
  entry: QueueEntry | null | undefined;
  /** The reservation of an `ORDERED` entry. */
  order: Reservation | undefined;
  /** Why the last read failed. */
  failure: Refusal | null = null;
  sale: Sale | null = null;
  /** Whose entry it is. */
  account: string | null = null;
  /** Whether the server has accepted a request that `entry` does not show yet. */
  isStale = false;
  /** Called after each read and each new stock. Reads are only scheduled while it is set. */
  onChange: (() => void) | null = null;
  readonly #waiters: (() => void)[] = [];
  #progress = '';
  /** The stock when the entry was last read. */
  #saleAtRead: Sale | null = null;
  readonly #estimates = new WeakMap<QueueEntry, Estimate | undefined>();
  /** Whether the last read knew of the queue. */
  #hadQueue = false;
  /** Counts requests, so that a slow read cannot overwrite a newer result. */
  #requests = 0;
  #writes: Promise<unknown> = Promise.resolve();
  /** The last request that has ended. */
  #answered = 0;
  /** By `performance.now()`, because the platform's clock may not be known yet. */
  #readAtMs = 0;
  #tries = 0;
  readonly #random = Math.random();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    readonly client: Client,
    readonly saleId: string,
    /** Reads the stock, and passes it to `see`. */
    readonly readStock: () => Promise<void>,
    private readonly knownOrder?: (id: string) => Reservation | undefined,
  ) {}

  /** Whether the sale has a queue. The cached stock may not show it yet if this browser made its first entry. */
  get hasQueue(): boolean {
    return !!this.sale?.queue || !!this.client.storage.getItem(this.#joinedKey);
  }

  /** Call it before joining, so that other tabs and later visits look for the entry even if the response is lost. */
  expectQueue(): void {
    this.#hadQueue = true;
    this.client.storage.setItem(this.#joinedKey, 'yes');
  }

  get #joinedKey(): string {
    return `floodgate queue ${this.saleId}`;
  }

  /** Takes the latest stock, and reads the entry if it may have changed. */
  see(sale: Sale): void {
    const { entry } = this;
    if (entry && !this.#estimates.has(entry) && shouldEstimate(entry, sale)) return void this.#estimate(entry, sale);
    const estimate = this.estimateAt(sale);
    const before = this.#waiting(estimate);
    if (sale.state !== this.sale?.state) this.#tries = 0;
    this.sale = sale;
    this.#saleAtRead ??= sale;
    const hasNews = isPending(entry)
      ? progressOf(entry, sale, !!estimate) !== this.#progress || (before && mayHaveWon(before, sale))
      : this.#hadQueue !== this.hasQueue;
    if (hasNews && entry !== undefined) return void this.read();
    // Otherwise, frequent stock polls would postpone the retry forever.
    if (!this.failure) this.schedule();
    this.#notify();
  }

  /** The entry with an estimated position, while it is too far behind in a large crowd to be worth reading. */
  estimateAt(sale: Sale | null): QueueEntry | undefined {
    return this.entry && sale ? this.#estimates.get(this.entry)?.(sale) : undefined;
  }

  /** The entry with estimated positions, if the queue has moved since it was read. */
  movedUpAt(sale: Sale): QueueEntry | undefined {
    return this.entry && this.#saleAtRead ? movedUp(this.entry, this.#saleAtRead, sale) : undefined;
  }

  /** Plans the next check. A read that is under way does so when it ends. */
  schedule(): void {
    clearTimeout(this.#timer);
    const { failure } = this;
    if (!this.onChange || this.#answered !== this.#requests || !(this.failure || isPending(this.entry))) return;
    const waiting = !this.failure && this.#waiting(this.estimateAt(this.sale));
    const againMs = Math.max(backOffMs(this.#tries, retryMs.first, retryMs.max), failure?.retryAfterMs ?? 0);
    const { inMs, reads }: Check = waiting
      ? nextCheck(waiting)
      : { inMs: spread(againMs), reads: this.failure ? 'entry' : 'both' };
    this.#timer = setTimeout(() => void this.#check(reads), inMs);
  }

  /** Forgets the entry if another account has logged in. It stays in the queue. */
  setAccount(account: string | null): void {
    if (account === this.account) return;
    this.account = account;
    this.#answered = ++this.#requests;
    this.entry = this.order = undefined;
    this.#notify();
  }

  async read(): Promise<void> {
    await this.#writes;
    await this.#read();
  }

  /** After `INVALID_TRANSITION`, `entry` is the one that has already won. */
  put(items: readonly ReservationItem[], options: QueueOptions, signal?: AbortSignal): Promise<Result<unknown>> {
    const account = this.account;
    return this.#write(async () => {
      if (signal?.aborted || account !== (await this.client.account())) return notWanted;
      const response = await joinQueue(this.client, this.saleId, items, options);
      if (response.ok && account === this.account) {
        this.isStale = true;
        await this.#take(response, ++this.#requests);
      }
      if (response.ok || lacksQueue(response)) return response;
      const reading = this.#read();
      if (response.code === 'INVALID_TRANSITION') await reading;
      return response;
    });
  }

  leave(): Promise<Result<QueueExit>> {
    return this.#write(async () => {
      const response = await leaveQueue(this.client, this.saleId);
      if (response.ok && response.value.result === 'left')
        await this.#take({ ok: true, value: null }, ++this.#requests);
      else await this.#read();
      return response;
    });
  }

  isWaitingFor(items: readonly ReservationItem[]): boolean {
    return isPending(this.entry) && isSame(this.entry.items, items);
  }

  nextChange(): Promise<void> {
    return new Promise((resolve) => this.#waiters.push(resolve));
  }

  stop(): void {
    this.onChange = null;
    clearTimeout(this.#timer);
  }

  /** Sends changes one at a time, so that the buyer's last one wins. */
  #write<T>(send: () => Promise<T>): Promise<T> {
    this.#tries = 0;
    const result = this.#writes.then(send);
    this.#writes = result;
    return result;
  }

  async #read(): Promise<void> {
    const { client, saleId, entry, sale } = this;
    if (entry && sale) this.#progress = progressOf(entry, sale);
    this.setAccount(await client.account());
    const request = ++this.#requests;
    clearTimeout(this.#timer);
    this.#hadQueue = this.hasQueue;
    const mayExist = this.account !== null && this.#hadQueue;
    await this.#take(mayExist ? await getQueueEntry(client, saleId) : { ok: true, value: null }, request, sale);
  }

  /** @param sale the stock from before the request, because a later one may have news that the response lacks */
  async #take(response: Result<QueueEntry | null>, request: number, sale = this.sale): Promise<void> {
    const order = response.ok ? await this.#orderOf(response.value) : response;
    if (request !== this.#requests) return;
    const { entry: before } = this;
    const hadFailed = !!this.failure;
    this.failure = order.ok ? null : order;
    if (response.ok && order.ok) [this.entry, this.order, this.isStale] = [response.value, order.value, false];
    const { entry } = this;
    if (order.ok) this.#saleAtRead = sale;
    if (entry && sale) this.#progress = progressOf(entry, sale);
    const hasChanged = entry?.rank !== before?.rank || entry?.state !== before?.state;
    if (hasChanged || hadFailed === order.ok) this.#tries = 0;
    this.#answered = request;
    this.#readAtMs = performance.now();
    this.schedule();
    this.#notify();
    // The merchant has moved the opening or changed a price, and the page still shows the old one.
    const isSameRequest = before && entry && isSame(before.items, entry.items);
    if (isSameRequest && (before.drawAt !== entry.drawAt || before.total.amount !== entry.total.amount))
      void this.readStock();
  }

  /** If the module does not arrive, the entry is read instead. */
  async #estimate(entry: QueueEntry, sale: Sale): Promise<void> {
    this.sale = sale;
    const loading = import('./estimate.js').then((loaded) => loaded.estimatorOf(entry, sale.queue!.draw!));
    this.#estimates.set(entry, await loading.catch(() => undefined));
    if (this.estimateAt(this.sale)) this.see(this.sale);
    else if (this.entry === entry) await this.read();
  }

  async #check(reads: Check['reads']): Promise<void> {
    this.#tries++;
    await Promise.all([reads !== 'entry' && this.readStock(), reads !== 'stock' && this.read()]);
    this.schedule();
  }

  /** Null if the entry is not waiting, or the sale or the platform's time is still unknown. */
  #waiting(entry = this.entry): Waiting | null {
    const { sale } = this;
    const { clock } = this.client;
    if (!isPending(entry) || !sale || !clock.isKnown) return null;
    const nowMs = clock.now();
    const entryAtMs = nowMs - (performance.now() - this.#readAtMs);
    return {
      entry,
      sale,
      nowMs,
      entryAtMs,
      tries: this.#tries,
      random: this.#random,
      hasMoved: !!this.movedUpAt(sale),
    };
  }

  async #orderOf(entry: QueueEntry | null): Promise<Result<Reservation | undefined>> {
    const id = entry?.state === 'ORDERED' && entry.reservationId;
    const value = id ? this.knownOrder?.(id) : undefined;
    return id && !value ? getReservation(this.client, id) : { ok: true, value };
  }

  #notify(): void {
    this.onChange?.();
    for (const resolve of this.#waiters.splice(0)) resolve();
  }
}
