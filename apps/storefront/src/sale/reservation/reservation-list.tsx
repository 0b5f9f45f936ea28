import type { MyReservation } from '@floodgate/client';
import type { JSX } from 'preact';
import { useReservationListTexts } from './reservation-list-texts.js';

/** A buyer who comes back after this time knows that the reservation is over. */
const recentMs = 10 * 60_000;

interface Props {
  reservations: readonly MyReservation[];
  nowMs: number;
  /** The buyer has joined the queue again, which matters more than how the last order ended. */
  isWaiting: boolean;
  children: (reservation: MyReservation) => JSX.Element;
}

/**
 * What the buyer holds, unpaid reservations first, and refunds until the money has arrived. Cancelled and lapsed
 * reservations are folded away.
 */
export function ReservationList({ reservations, nowMs, isWaiting, children }: Props): JSX.Element | null {
  const t = useReservationListTexts();
  if (reservations.length === 0) return null;
  const isHeld = ({ state, refund }: MyReservation): boolean =>
    state !== 'RELEASED' || (refund !== undefined && !(Date.parse(refund.arrivesBy ?? '') < nowMs));
  const held = reservations.filter(isHeld).toSorted((a, b) => places[a.state] - places[b.state]);
  const over = reservations.filter((one) => !isHeld(one));
  // The buyer must learn why a reservation has just ended.
  const shown = held.length === 0 && !isWaiting && over[0] && isUpdate(over[0], nowMs) ? over.splice(0, 1) : held;
  return (
    <section class="mine">
      {shown.length > 0 && (
        <>
          <h2 class="unseen">{shown.some(isBought) ? t.orders(shown.length) : t.reservations(shown.length)}</h2>
          <ul class="reservations">{shown.map(children)}</ul>
        </>
      )}
      {over.length > 0 && (
        <details>
          <summary>{t.earlier(over.length)}</summary>
          <ul class="reservations">{over.map(children)}</ul>
        </details>
      )}
    </section>
  );
}

const places: Record<MyReservation['state'], number> = { QUEUED: 0, ORDERED: 0, PAID: 1, FULFILLED: 1, RELEASED: 2 };
const isBought = ({ state, refund }: MyReservation): boolean => state === 'PAID' || state === 'FULFILLED' || !!refund;
const isUpdate = ({ updatedAt }: MyReservation, nowMs: number): boolean => nowMs - Date.parse(updatedAt) < recentMs;
