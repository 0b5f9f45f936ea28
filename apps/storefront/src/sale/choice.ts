import { limitsOf, type ReservationItem, type Sale, type SaleItem, type SaleView } from '@floodgate/client';

/** What a buyer who joins the queue now waits for. Null if there is nothing to wait for, or no queue to wait in. */
export type Later = 'opening' | 'turn' | null;

export function laterIn({ sale, phase, canReserve }: SaleView): Later {
  if (phase === 'upcoming' && !sale?.firstCome) return 'opening';
  return canReserve === 'at-turn' ? 'turn' : null;
}

/** Whether the sale has opened for a buyer in the queue, while the page still lacks the new stock or the buyer's rank. */
export const awaitsResult = ({ phase, place, sale }: SaleView): boolean =>
  (phase === 'open' || phase === 'sold-out') &&
  !!place &&
  (sale?.state === 'ARMED' || sale?.state === 'APPROVED' || place.number === null);

/** The most items of one order. */
const itemsMax = 20;

/**
 * Removes the oldest items until the limits of the sale and of the newest item's product allow the rest. So with one unit per customer,
 * another size replaces the first.
 */
export function withinLimit(items: readonly ReservationItem[], view: SaleView): readonly ReservationItem[] {
  const kept = items.slice(-itemsMax);
  const newest = view.sale?.items.find(({ id }) => id === kept.at(-1)?.itemId);
  for (const limit of newest ? limitsOf(view, newest) : []) {
    const counts = ({ itemId }: ReservationItem): boolean => limit.counts(itemId);
    while (kept.filter(counts).length > 1 && unitsOf(kept.filter(counts)) > limit.left)
      kept.splice(kept.findIndex(counts), 1);
  }
  return kept;
}

/** Removes all variants of this item's product, because a waiting buyer who picks another size wants it instead of the first. */
export function withoutProductOf(itemId: string, items: readonly ReservationItem[], sale: Sale): ReservationItem[] {
  const item = sale.items.find(({ id }) => id === itemId);
  return items.filter((one) => !item || !ofSameProduct(item, sale)(one));
}

/** A filter for the units of this item and of the other variants of its product. */
export const ofSameProduct =
  ({ id, product }: SaleItem, { items }: Sale) =>
  ({ itemId }: ReservationItem): boolean =>
    itemId === id || (!!product && items.find((item) => item.id === itemId)?.product === product);

export const unitsOf = (items: readonly ReservationItem[]): number =>
  items.reduce((sum, { quantity }) => sum + quantity, 0);
