import { limitsOf, type ReservationItem, type Sale, type SaleView } from '@floodgate/client';
import { unitsOf, withoutProductOf } from '../choice.js';
import { isOneProduct } from '../product/products.js';

type Items = readonly ReservationItem[];

/**
 * How a buyer who may be on the waitlist gets items that are in stock: `beside` the entry, or only `instead` of it, because a purchase
 * limit doesn't allow both. Null if the items belong in the entry.
 */
export function sidePurchase(items: Items, view: SaleView): 'beside' | 'instead' | null {
  const { sale, phase } = view;
  if (!sale || phase !== 'open' || isOneProduct(sale.items)) return null;
  const wanted = view.wanted ?? [];
  const offered = sale.items.filter(({ id }) => items.some(({ itemId }) => itemId === id));
  // An entry from another device, or from before the login, may be unknown so far.
  const mayBeWaitlisted = sale.items.some(({ id, remaining, soldOut }) =>
    view.wanted ? wanted.some(({ itemId, quantity }) => itemId === id && quantity > remaining) : soldOut,
  );
  const rest = restOfEntry(wanted, items, sale);
  if (
    !mayBeWaitlisted ||
    !rest ||
    offered.some(({ id, soldOut }) => soldOut || wanted.some(({ itemId }) => itemId === id))
  )
    return null;
  const both = [...rest, ...items];
  const limits = offered.flatMap((item) => limitsOf(view, item));
  const fits = limits.every(({ counts, left }) => unitsOf(both.filter(({ itemId }) => counts(itemId))) <= left);
  return fits && unitsOf(both) <= (sale.limits.perIp ?? Infinity) ? 'beside' : 'instead';
}

/**
 * What an entry still waits for once its buyer has bought these items, which replace other sizes of the same products. Null if that would
 * leave nothing but extras, which would then use up the rank.
 */
export function restOfEntry(wanted: Items, bought: Items, sale: Sale): Items | null {
  const rest = bought.reduce((left, { itemId }) => withoutProductOf(itemId, left, sale), wanted);
  const hasMainItem = sale.items.some(({ id, extra }) => !extra && rest.some(({ itemId }) => itemId === id));
  return hasMainItem || rest.length === wanted.length ? rest : null;
}
