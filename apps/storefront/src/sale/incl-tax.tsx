import type { MyReservation, Sale, SaleItem } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../texts/words.js';

/** Says that the price of these items includes tax. At a rate of 0 it includes none. */
export function InclTax({ items }: { items: readonly Pick<SaleItem, 'taxRate'>[] }): JSX.Element | null {
  const { t } = useWords();
  return items.some(({ taxRate }) => taxRate) ? <small class="tax">{t.inclTax}</small> : null;
}

/** The same for the total of a reservation. */
export const reservationTax = (sale: Sale, { items }: MyReservation): JSX.Element => (
  <InclTax items={sale.items.filter(({ id }) => items.some(({ itemId }) => itemId === id))} />
);
