import type { Client, Sale, SaleView } from '@floodgate/client';
import type { JSX } from 'preact';
import { PriceChangeCard } from './price-change/price-change-card.js';
import { priceChangeIn } from './price-change/price-change.js';
import { ReservationCard } from './reservation-card.js';
import { ReservationList } from './reservation-list.js';
import type { Purchase } from './use-purchase.js';

export interface ReservationsProps {
  sale: Sale;
  client: Client;
  view: SaleView;
  purchase: Purchase;
}

export function ReservationCards(props: ReservationsProps): JSX.Element {
  const { sale, client, view, purchase } = props;
  const nowMs = client.clock.now();
  const change = priceChangeIn(view, purchase, nowMs);
  const canAccept = view.canReserve !== null || purchase.later !== null;
  // A reservation that was refused for its price has never been an order.
  const reservations = view.reservations.filter(({ priceChanged }) => !priceChanged);
  return (
    <>
      {change && (
        <PriceChangeCard
          sale={sale}
          change={change}
          hasPlace={view.place?.state === 'waiting' || view.place?.state === 'called'}
          onAccept={canAccept ? () => purchase.buy(change.of, change.items, change.total) : null}
        />
      )}
      <ReservationList reservations={reservations} nowMs={nowMs}>
        {(reservation) => <ReservationCard key={reservation.id} {...props} reservation={reservation} />}
      </ReservationList>
    </>
  );
}
