import type { Client, Sale, SaleView } from '@floodgate/client';
import type { JSX } from 'preact';
import { ReservationCard } from './reservation-card.js';
import { ReservationList } from './reservation-list.js';
import type { Purchase } from './use-purchase.js';

export interface ReservationsProps {
  sale: Sale;
  client: Client;
  view: SaleView;
  purchase: Purchase;
  lowestPrices: ReadonlyMap<string, number>;
}

export function ReservationCards(props: ReservationsProps): JSX.Element {
  return (
    <ReservationList reservations={props.view.reservations} nowMs={props.client.clock.now()}>
      {(reservation) => <ReservationCard key={reservation.id} {...props} reservation={reservation} />}
    </ReservationList>
  );
}
