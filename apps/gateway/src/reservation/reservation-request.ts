import {
  because,
  fieldError,
  refuseField,
  type ItemQuantity,
  type FieldError,
  type Money,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import { DirectRoute } from '../direct/direct-route.js';

/** Refuses a repeated item: it would be unclear which quantity counts. */
export function itemsOnce(body: { items?: unknown } | null): FieldError[] {
  if (!Array.isArray(body?.items)) return [];
  const seen = new Set<unknown>();
  return body.items.flatMap((item: Partial<ItemQuantity> | null, index) => {
    const itemId = item?.itemId;
    if (itemId === undefined || !seen.has(itemId)) {
      seen.add(itemId);
      return [];
    }
    return [fieldError(`/items/${index}/itemId`, 'item-repeated')];
  });
}

/** Refuses a highest total in another currency than that of the sale, because the amounts could not be compared. */
export const refusalForCurrency = ({ currency }: SaleDocument, maxTotal: Money | undefined): Refusal | null =>
  maxTotal && maxTotal.currency !== currency
    ? refuseField('/maxTotal/currency', because('total-in-other-currency', { currency }))
    : null;

export const reservations = new DirectRoute('createReservation', { rule: itemsOnce });
