import { fieldError, type ItemQuantity, type FieldError } from '@floodgate/contracts';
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

export const reservations = new DirectRoute('createReservation', { rule: itemsOnce });
