import type { Money, Reservation, ReservationItem, Sale, SaleItem, SaleView } from '@floodgate/client';

/** The items that a buyer has selected in a sale. They are reserved together. */
export interface Choice {
  items: readonly ReservationItem[];
  /** Whether the buyer has asked the page to reserve the items at the turn. */
  isAsked?: boolean;
  /** The total that the page showed when the buyer asked. The order costs no more. */
  maxTotal?: Money | null | undefined;
  /** When a page first sent the request, by the platform's clock. */
  sentAtMs?: number;
}

export const noChoice: Choice = { items: [] };

/** What the buyer waits for. Null if there is nothing to wait for. */
export type Later = 'opening' | 'turn' | null;

export function laterIn({ phase, canReserve }: SaleView): Later {
  if (phase === 'upcoming') return 'opening';
  return canReserve === 'at-turn' ? 'turn' : null;
}

/** The most items of one order. */
const itemsMax = 20;

/**
 * Removes the oldest items until the limits of the sale and of the newest item's product allow the rest. So with one unit per customer,
 * another size replaces the first.
 */
export function withinLimit(
  items: readonly ReservationItem[],
  sale: Sale,
  reservations: readonly Reservation[],
): readonly ReservationItem[] {
  const held = reservations.filter(({ state }) => state !== 'RELEASED').flatMap((one) => one.items);
  const kept = items.slice(-itemsMax);
  const keepWithin = (limit: number, counts: (item: ReservationItem) => boolean): void => {
    while (kept.filter(counts).length > 1 && unitsOf([...held, ...kept].filter(counts)) > limit)
      kept.splice(kept.findIndex(counts), 1);
  };
  const newest = sale.items.find(({ id }) => id === kept.at(-1)?.itemId);
  if (newest?.productLimit) keepWithin(newest.productLimit, ofSameProduct(newest, sale));
  keepWithin(sale.limits.perAccount ?? Infinity, () => true);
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

/** The same text for the same items, in any order. */
export const textOf = (items: readonly ReservationItem[]): string =>
  items
    .map(({ itemId, quantity }) => `${itemId} ${quantity}`)
    .sort()
    .join();
