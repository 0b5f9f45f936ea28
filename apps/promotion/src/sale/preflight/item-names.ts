import type { NamedItem, NamedItems } from '@floodgate/contracts';
import type { Sale, SaleItem } from '../sale.js';

/** The SKU and the row of an item, by which the merchant can find it. */
export const placeOf = ({ items }: Sale, item: SaleItem): NamedItem => ({
  skuId: item.skuId,
  row: items.indexOf(item) + 1,
});

/**
 * The faulty items as the parameters of a reason, or null if there are none.
 * @param figures the numbers that show the error of one item, such as two prices
 * @param shownMax a sale may have thousands of items
 */
export function named<Figures extends object = object>(
  sale: Sale,
  invalid: readonly SaleItem[],
  figures = (_item: SaleItem) => ({}) as Figures,
  shownMax = 10,
): NamedItems<Figures> | null {
  if (invalid.length === 0) return null;
  return {
    count: invalid.length,
    items: invalid.slice(0, shownMax).map((item) => ({ ...placeOf(sale, item), ...figures(item) })),
  };
}
