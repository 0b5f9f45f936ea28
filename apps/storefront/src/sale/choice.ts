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
 * What would be left if the last item stayed, and others made room for it under every limit. Other sizes of its product go first, then
 * extras, then the oldest. The buyer has to agree to that.
 */
export function withinLimit(items: readonly ReservationItem[], view: SaleView): readonly ReservationItem[] {
  const sale = view.sale!;
  const itemOf = (one: ReservationItem | undefined) => sale.items.find(({ id }) => id === one?.itemId);
  const newest = itemOf(items.at(-1));
  if (!newest) return items;
  const others = items.slice(0, -1);
  const expendable = [
    ...others.filter(ofSameProduct(newest, sale)),
    ...others.filter((one) => itemOf(one)?.extra),
    ...others,
  ];
  const kept = new Set(items);
  for (const { counts, left } of limitsOf(view, newest))
    for (const one of expendable)
      if (counts(one.itemId) && unitsOf([...kept].filter(({ itemId }) => counts(itemId))) > left) kept.delete(one);
  for (const one of expendable) if (kept.size > itemsMax) kept.delete(one);
  return [...kept];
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
