import type { Client } from '../client.js';
import { follow } from '../follow/follow.js';
import { listMyReservations } from '../orders.js';
import type { Refusal } from '../http/refusal.js';
import { pause } from '../http/retry.js';
import type { Accepted, MyReservation, Reservation, ReservationItem } from '../types.js';
import { watchPayments } from './payment-watch.js';
import { reloadsOf } from './reloads.js';

/** A reservation appears after this time at the latest, even if the payment provider has not said how far its payment is. */
const paymentWithinMs = 1_500;

/** The end of a reservation that the platform has lost. Its version stays, so that an order that comes after all replaces this state. */
const lost = { state: 'RELEASED', reason: 'order-rejected', terminal: true, ahead: null } as const;

export interface MyReservations {
  /** Loads the reservations of the account that is logged in. */
  load(): Promise<void>;
  /** Adds a new reservation, also to the other tabs. */
  add(reservation: Reservation | string): void;
  stop(): void;
}

/** Keeps the buyer's reservations in a sale up to date, in all tabs. */
export function myReservations(
  client: Client,
  saleId: string,
  onChange: (reservations: readonly MyReservation[]) => void,
  onRefusal: (of: string, refusal: Refusal | null) => void,
): MyReservations {
  const shown = new Map<string, Reservation>();
  const follows = new Map<string, () => void>();
  const tabs = client.tabs.channel(`sale ${saleId}`, (id) => followOne(String(id)));
  let account: string | null = null;
  let stopped = new AbortController();
  const changed = (): void => onChange(withPayments([...shown.values()], payments));
  const payments = watchPayments(client, changed);
  const reloads = reloadsOf(() => void load());
  function show(reservation: Reservation): void {
    // A slow answer may be older than what is shown.
    if (reservation.version >= (shown.get(reservation.id)?.version ?? 0)) shown.set(reservation.id, reservation);
    if (!reservation.terminal) followOne(reservation.id);
    else if (reservation.state !== 'RELEASED') reloads.regularly();
    changed();
  }
  function followOne(id: string): void {
    if (!follows.has(id)) follows.set(id, follow(client, id, show, refused.bind(null, id)));
  }
  function refused(id: string, refusal: Refusal | null): void {
    if (refusal?.code !== 'NOT_FOUND' || shown.get(id)?.state !== 'QUEUED') return onRefusal(id, refusal);
    follows.delete(id);
    onRefusal(id, null);
    show({ ...shown.get(id)!, ...lost });
  }
  function stop(): void {
    for (const end of follows.values()) end();
    follows.clear();
    payments.stop();
    reloads.stop();
    stopped.abort();
    stopped = new AbortController();
  }
  async function load(): Promise<void> {
    const now = await client.account();
    if (now !== account) {
      stop();
      shown.clear();
      changed();
    }
    account = now;
    if (now === null) return;
    const { signal } = stopped;
    const response = await listMyReservations(client, saleId);
    onRefusal('reservations', response.ok ? null : response);
    if (signal.aborted) return;
    reloads.after(response);
    if (!response.ok) return;
    await lookAtPayments(payments, response.value.items);
    if (!signal.aborted) response.value.items.forEach(show);
  }
  return {
    load,
    add: (reservation) => {
      const id = typeof reservation === 'string' ? reservation : reservation.id;
      if (typeof reservation !== 'string' && !shown.has(id)) show(reservation);
      followOne(id);
      tabs.send(id);
    },
    stop: () => {
      stop();
      tabs.close();
    },
  };
}

/** Newest first. */
const withPayments = (all: Reservation[], payments: ReturnType<typeof watchPayments>): MyReservation[] =>
  all
    .sort((a, b) => b.number - a.number)
    .map((one) => ({ ...one, payment: one.state === 'ORDERED' ? payments.of(one.id) : null }));

/** The buyer may come back from the payment provider, and must not be asked to pay again. */
async function lookAtPayments(
  payments: ReturnType<typeof watchPayments>,
  reservations: readonly Reservation[],
): Promise<void> {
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
