import type { JSX } from 'preact';
import type { ReservationsProps } from './own-reservations.js';
import { ReservationCard } from './reservation-card.js';
import { ReservationList } from './reservation-list.js';

export function ReservationCards(props: ReservationsProps): JSX.Element {
  return (
    <ReservationList reservations={props.view.reservations} nowMs={props.client.clock.now()}>
      {(reservation) => <ReservationCard key={reservation.id} {...props} reservation={reservation} />}
    </ReservationList>
  );
}
