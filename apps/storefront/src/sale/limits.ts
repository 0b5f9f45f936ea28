import type { Reservation, Sale, SaleItem } from '@floodgate/client';
import { ofSameProduct, unitsOf } from './choice.js';

/** An order has at most so many units of an item; more choices would make the list too long to use. */
const quantityMax = 10;

export interface Allowance {
  /** How many units of the item this buyer can still reserve. */
  left: number;
  /** The limit that the buyer has reached. Null if there is none. */
  reached: number | null;
}

/** What the limits of the sale, the product and the item leave for a buyer who holds these reservations. */
export function allowanceOf(item: SaleItem, sale: Sale, reservations: readonly Reservation[]): Allowance {
  const held = reservations.filter(({ state }) => state !== 'RELEASED').flatMap(({ items }) => items);
  const limits = [
    { limit: sale.limits.perAccount ?? Infinity, held: unitsOf(held) },
    { limit: item.productLimit ?? Infinity, held: unitsOf(held.filter(ofSameProduct(item, sale))) },
    { limit: item.perAccount ?? Infinity, held: unitsOf(held.filter(({ itemId }) => itemId === item.id)) },
  ];
  const reached = limits.find((one) => one.held >= one.limit)?.limit ?? null;
  const left = Math.min(quantityMax, item.quota || 1, ...limits.map((one) => one.limit - one.held));
  return { left: Math.max(0, left), reached };
}

/** The most units of this item's product that one buyer may have. The limit of a single variant is not the product's. */
export const productLimitOf = ({ product, productLimit = Infinity, perAccount }: SaleItem): number =>
  Math.min(productLimit, (!product && perAccount) || Infinity);
