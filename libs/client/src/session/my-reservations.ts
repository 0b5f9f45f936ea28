import type { TabChannel } from '../browser/tabs.js';
import type { Client } from '../client.js';
import { follow } from '../follow/follow.js';
import { getReservation, listMyReservations } from '../orders.js';
import type { Refusal } from '../http/refusal.js';
import { pause } from '../http/retry.js';
import type { Accepted, MyReservation, Reservation, ReservationItem, Schemas } from '../types.js';
import { watchPayments, type PaymentWatch } from './payment-watch.js';
import { reloadsOf } from './reloads.js';

/** A reservation appears after this time at the latest, even if the payment provider has not said how far its payment is. */
const paymentWithinMs = 1_500;

/** The end of a reservation that the platform has lost. Its version stays, so that an order that comes after all replaces this state. */
const lost = { state: 'RELEASED', reason: 'order-rejected', terminal: true, ahead: null } as const;

type Listed = Schemas['ReservationPage'] | undefined;

/** Keeps the buyer's reservations in a sale up to date, in all tabs. */
export class MyReservations {
  readonly #shown = new Map<string, Reservation>();
  readonly #follows = new Map<string, () => void>();
  readonly #tabs: TabChannel;
  readonly #payments: PaymentWatch;
  readonly #reloads = reloadsOf((failures) => void this.load(failures));
  #account: string | null = null;
  #listed: Listed;
  #stopped = new AbortController();

  constructor(
    private readonly client: Client,
    private readonly saleId: string,
    private readonly onChange: (reservations: readonly MyReservation[], listed: Listed) => void,
    private readonly onRefusal: (of: string, refusal: Refusal | null) => void,
  ) {
    this.#tabs = client.tabs.channel(`sale ${saleId}`, (id) => this.#follow(String(id)));
    this.#payments = watchPayments(client, this.#changed);
  }

  /** Loads the reservations of the account that is logged in. @param failures those before this retry */
  async load(failures = 0): Promise<void> {
    const account = await this.client.account();
    if (account !== this.#account) {
      this.#forget();
      this.#changed();
    }
    this.#account = account;
    if (account === null) return;
    const { signal } = this.#stopped;
    const response = await listMyReservations(this.client, this.saleId);
    if (signal.aborted) return;
    this.onRefusal('reservations', response.ok ? null : response);
    this.#reloads.after(response, failures);
    if (!response.ok) return;
    await lookAtPayments(this.#payments, response.value.items);
    if (signal.aborted) return;
    this.#listed = response.value;
    response.value.items.forEach(this.#show);
  }

  /** Adds a new reservation, also to the other tabs. */
  add(reservation: Reservation | string): void {
    const id = typeof reservation === 'string' ? reservation : reservation.id;
    if (typeof reservation !== 'string' && !this.#shown.has(id)) this.#show(reservation);
    this.#follow(id);
    this.#tabs.send(id);
  }

  /** Reads a reservation whose deadline has moved, which its event stream only shows with the next heartbeat. */
  async reread(id: string): Promise<void> {
    const response = await getReservation(this.client, id, this.#stopped.signal);
    if (response.ok && this.#shown.has(id)) this.#show(response.value);
  }

  stop(): void {
    this.#forget();
    this.#tabs.close();
  }

  readonly #changed = (): void => this.onChange(withPayments([...this.#shown.values()], this.#payments), this.#listed);

  readonly #show = (reservation: Reservation): void => {
    const { id, version, terminal, state } = reservation;
    // A slow answer may be older than what is shown.
    if (version >= (this.#shown.get(id)?.version ?? 0)) this.#shown.set(id, reservation);
    if (!terminal) this.#follow(id);
    else if (state !== 'RELEASED') this.#reloads.regularly();
    this.#changed();
  };

  #follow(id: string): void {
    if (this.#follows.has(id)) return;
    // A buyer who came before the opening has a reservation before the first `load`.
    void this.client.account().then((account) => (this.#account ??= account));
    this.#follows.set(
      id,
      follow(this.client, id, this.#show, (refusal) => this.#refused(id, refusal)),
    );
  }

  #refused(id: string, refusal: Refusal | null): void {
    if (refusal?.code !== 'NOT_FOUND' || this.#shown.get(id)?.state !== 'QUEUED') return this.onRefusal(id, refusal);
    this.#follows.delete(id);
    this.onRefusal(id, null);
    this.#show({ ...this.#shown.get(id)!, ...lost });
  }

  /** Drops everything of the last account, also its failed requests. */
  #forget(): void {
    for (const [id, end] of this.#follows) {
      end();
      this.onRefusal(id, null);
    }
    this.onRefusal('reservations', null);
    this.#follows.clear();
    this.#shown.clear();
    this.#listed = undefined;
    this.#payments.stop();
    this.#reloads.stop();
    this.#stopped.abort();
    this.#stopped = new AbortController();
  }
}

/** Newest first. */
const withPayments = (all: Reservation[], payments: PaymentWatch): MyReservation[] =>
  all
    .sort((a, b) => b.number - a.number)
    .map((one) => ({ ...one, payment: one.state === 'ORDERED' ? payments.of(one.id) : null }));

/** The buyer may come back from the payment provider, and must not be asked to pay again. */
async function lookAtPayments(payments: PaymentWatch, reservations: readonly Reservation[]): Promise<void> {
  const unpaid = reservations.filter(({ state }) => state === 'ORDERED');
  if (unpaid.length > 0)
    await Promise.race([Promise.all(unpaid.map(({ id }) => payments.look(id))), pause(paymentWithinMs)]);
}

/** A reservation made from the gateway's 202 answer. It is shown until the first event arrives. */
export const queued = (saleId: string, items: readonly ReservationItem[], accepted: Accepted): Reservation => ({
  id: accepted.reservationId,
  saleId,
  items: [...items],
  state: accepted.state,
  terminal: false,
  reason: null,
  orderId: null,
  amount: null,
  payBy: null,
  number: accepted.number,
  ahead: null,
  version: 0,
  updatedAt: accepted.judgedAt,
  pollAfterMs: accepted.pollAfterMs,
});
