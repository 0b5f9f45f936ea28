import type { MyReservation } from '@floodgate/client';
import type { JSX } from 'preact';
import { useReservationCardTexts } from './reservation-card-texts.js';

interface Props {
  reservation: MyReservation;
  lowestPrices: ReadonlyMap<string, number>;
}

/**
 * Warns if the items of a new order cost more than this page has shown. In a crowd a page polls seldom, so its buyer can
 * press a price that the merchant has raised meanwhile.
 */
export function ReservationPriceWarning({ reservation, lowestPrices }: Props): JSX.Element | null {
  const t = useReservationCardTexts();
  const { items, amount, charges, shipping } = reservation;
  const shown = sum(items.map(({ itemId, quantity }) => quantity * (lowestPrices.get(itemId) ?? Infinity)));
  const charged = charges ? sum(charges.map((charge) => charge.amount.amount)) : (shipping?.amount ?? 0);
  if (!amount || amount.amount - charged <= shown) return null;
  return (
    <p class="notice" role="alert">
      {t.priceRaised}
    </p>
  );
}

const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0);
