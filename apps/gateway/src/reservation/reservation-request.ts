import { fieldError, type ItemQuantity } from '@floodgate/contracts';
import { DirectRoute } from '../direct/direct-route.js';
import type { Fault } from '../http/input-error.js';

/** Refuses a repeated item: it would be unclear which quantity counts. */
export function itemsOnce(body: { items?: unknown } | null): Fault[] {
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
