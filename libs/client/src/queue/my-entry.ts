import type { Client } from '../client.js';
import { notWanted, type Refusal, type Result } from '../http/refusal.js';
import { getReservation } from '../orders.js';
import type { QueueEntry, QueueExit, Reservation, ReservationItem, Sale } from '../types.js';
import { spread } from '../waiting-line/pace.js';
import { hasEnded, progressOf } from './progress.js';
import { getQueueEntry, isPending, joinQueue, lacksQueue, leaveQueue, type QueueOptions } from './queue-entry.js';

/** The stock does not show everything: people ahead leave, and the buyer may use another device. */
const refreshMs = 60_000;
/** A little longer than a round of the dispatcher. It doubles with each read that brings no result. */
const soonMs = 400;
/** With fewer people ahead, a new entry is usually decided before the cached stock can show it. */
const nearFront = 100;

/** Keeps the buyer's queue entry up to date. It only observes: the server allocates units whether or not anyone is watching. */
export class MyEntry {
  /** Undefined until it is known. */
  entry: QueueEntry | null | undefined;
  /** The reservation of an `ORDERED` entry. */
  order: Reservation | undefined;
  /** Why the last read failed. */
  failure: Refusal | null = null;
  sale: Sale | null = null;
  /** Called after each read and each new stock. Reads are only scheduled while there is a listener. */
  readonly listeners = new Set<() => void>();
  #account: string | null = null;
  #progress = '';
  /** Whether the last read knew of the queue. */
  #hadQueue = false;
  /** Counts requests, so that a slow read cannot overwrite a newer result. */
  #requests = 0;
  #writes: Promise<unknown> = Promise.resolve();
  #soonMs = soonMs;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly client: Client,
    private readonly saleId: string,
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
    this.sale = sale;
    const hasNews = isPending(entry) ? progressOf(entry, sale) !== this.#progress : this.#hadQueue !== this.hasQueue;
    if (hasNews && entry !== undefined) void this.read();
    else this.#notify();
  }

  /** Forgets the entry if another account has logged in. It stays in the queue. */
  setAccount(account: string | null): void {
    if (account === this.#account) return;
    this.#account = account;
    this.#requests++;
    this.entry = this.order = undefined;
    this.#notify();
  }

  async read(): Promise<void> {
    await this.#writes;
    await this.#read();
  }

  /** Succeeds also if the previous entry has already won. `entry` is then that one. */
  put(items: readonly ReservationItem[], options: QueueOptions, signal?: AbortSignal): Promise<Result<unknown>> {
    const account = this.#account;
    return this.#write(async () => {
      if (signal?.aborted || account !== (await this.client.account())) return notWanted;
      const response = await joinQueue(this.client, this.saleId, items, options);
      if (response.ok && account === this.#account) await this.#take(response, ++this.#requests, true);
      if (response.ok || lacksQueue(response)) return response;
      const reading = this.#read();
      if (response.code !== 'INVALID_TRANSITION') return response;
      await reading;
      return this.failure ?? { ok: true, value: null };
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

  stop(): void {
    this.listeners.clear();
    clearTimeout(this.#timer);
  }

  /** Sends changes one at a time, so that the buyer's last one wins. */
  #write<T>(send: () => Promise<T>): Promise<T> {
    this.#soonMs = soonMs;
    const result = this.#writes.then(send);
    this.#writes = result;
    return result;
  }

  async #read(): Promise<void> {
    const { client, saleId, entry, sale } = this;
    if (entry && sale) this.#progress = progressOf(entry, sale);
    this.setAccount(await client.account());
    const request = ++this.#requests;
    this.#hadQueue = this.hasQueue;
    const mayExist = this.#account !== null && this.#hadQueue;
    await this.#take(mayExist ? await getQueueEntry(client, saleId) : { ok: true, value: null }, request, false, sale);
  }

  /** @param sale the stock from before the request, because a later one may have news that the response lacks */
  async #take(response: Result<QueueEntry | null>, request: number, isNew = false, sale = this.sale): Promise<void> {
    const order = response.ok ? await this.#orderOf(response.value) : response;
    if (request !== this.#requests) return;
    this.failure = order.ok || lacksQueue(order) ? null : order;
    if (response.ok && order.ok) [this.entry, this.order] = [response.value, order.value];
    const { entry } = this;
    if (entry && sale) this.#progress = progressOf(entry, sale);
    const isDue = !order.ok || (isPending(entry) && this.#isDue(entry, isNew));
    const pauseMs = isDue ? Math.max(this.#soonMs, this.failure?.retryAfterMs ?? 0) : refreshMs;
    this.#soonMs = isDue ? Math.min(2 * this.#soonMs, refreshMs) : soonMs;
    clearTimeout(this.#timer);
    if (this.listeners.size > 0 && (isDue || isPending(entry)))
      this.#timer = setTimeout(() => void this.read(), spread(pauseMs));
    this.#notify();
  }

  /** Whether the dispatcher is about to decide the entry. */
  #isDue({ state, items, skipReason, total, maxTotal }: QueueEntry, isNew: boolean): boolean {
    if (state === 'ALLOCATED' || (!skipReason && total.amount > (maxTotal ?? total).amount)) return true;
    if (this.sale && hasEnded(this.sale)) return true;
    return (
      isNew && (this.sale?.state ?? 'OPEN') === 'OPEN' && items.some(({ ahead }) => (ahead ?? nearFront) < nearFront)
    );
  }

  async #orderOf(entry: QueueEntry | null): Promise<Result<Reservation | undefined>> {
    const id = entry?.state === 'ORDERED' && entry.reservationId;
    const value = id ? this.knownOrder?.(id) : undefined;
    return id && !value ? getReservation(this.client, id) : { ok: true, value };
  }

  #notify(): void {
    for (const listener of this.listeners) listener();
  }
}
