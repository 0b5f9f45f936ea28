import { limitsOf, type SaleItem, type SaleView } from '@floodgate/client';

/** An order has at most so many units of an item; more choices would make the list too long to use. */
const quantityMax = 10;

export interface Quantities {
  /** The largest quantity that the page offers. */
  left: number;
  /** The limit that the buyer has reached. Null if there is none. */
  reached: number | null;
}

export function quantitiesOf(item: SaleItem, view: SaleView): Quantities {
  const limits = limitsOf(view, item);
  return {
    left: Math.min(quantityMax, item.quota || 1, ...limits.map(({ left }) => left)),
    reached: limits.findLast(({ left }) => left === 0)?.limit ?? null,
  };
}

/** The most units of this item's product that one buyer may have. The limit of a single variant is not the product's. */
export const productLimitOf = ({ product, productLimit = Infinity, perAccount }: SaleItem): number =>
  Math.min(productLimit, (!product && perAccount) || Infinity);
