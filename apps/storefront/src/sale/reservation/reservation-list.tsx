import type { MyReservation } from '@floodgate/client';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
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
 * reservations are folded away once they are no longer news.
 */
export function ReservationList({ reservations, nowMs, isWaiting, children }: Props): JSX.Element | null {
  const t = useReservationListTexts();
  // What the buyer has held on this page since last reserving, or joining the queue.
  const seen = useMemo(() => new Set<string>(), [reservations[0]?.id, isWaiting]);
  if (reservations.length === 0) return null;
  const isHeld = ({ state, refund }: MyReservation): boolean =>
    state !== 'RELEASED' || (refund !== undefined && !(Date.parse(refund.arrivesBy ?? '') < nowMs));
  const held = reservations.filter(isHeld).toSorted((a, b) => places[a.state] - places[b.state]);
  for (const { id } of held) seen.add(id);
  const ended = reservations.filter((one) => !isHeld(one));
  // The buyer must learn that a reservation has just ended and why, rather than find another order in its place.
  const isNews = (one: MyReservation): boolean =>
    seen.has(one.id) || (held.length === 0 && !isWaiting && one === ended[0] && isUpdate(one, nowMs));
  const shown = [...ended.filter(isNews), ...held];
  const over = ended.filter((one) => !isNews(one));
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
