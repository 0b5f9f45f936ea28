import type { Sale, SaleItem } from '../sale.js';

/** How many items a message names at most. A sale may have thousands. */
const shownMax = 10;

/** The SKU and the row of an item, by which the merchant can find it: `GIFT-10 (row 2)`. Rows count from 1, as in a spreadsheet. */
export const placeOf = ({ items }: Sale, item: SaleItem, figures = ''): string =>
  `${item.skuId} (row ${items.indexOf(item) + 1}${figures && `: ${figures}`})`;

/**
 * Returns a sentence that names the faulty items, or null if there are none.
 * @param figures the numbers that show the fault of one item, such as two prices
 */
export function named(
  sale: Sale,
  faulty: readonly SaleItem[],
  fault: string,
  figures: (item: SaleItem) => string = () => '',
): string | null {
  if (faulty.length === 0) return null;
  const shown = faulty.slice(0, shownMax).map((item) => placeOf(sale, item, figures(item)));
  const more = faulty.length > shownMax ? ', …' : '';
  return `${faulty.length} ${faulty.length === 1 ? 'item' : 'items'} ${fault}: ${shown.join(', ')}${more}.`;
}
