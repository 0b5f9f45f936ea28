import type { OfferedItem, Sale } from '../sale.js';

type Numbered = Pick<Sale, 'items' | 'formerItems'>;

/**
 * Numbers the items of a sale. The item's id contains the number, and codes and queue entries are stored by it. So a SKU keeps its number as
 * long as the sale exists, even if the list is reordered, or the SKU is removed and added again.
 * @param before the stored sale; absent for a new sale
 */
export function numberItems(
  items: readonly OfferedItem[],
  before: Numbered = { items: [], formerItems: [] },
): Numbered {
  const numbers = new Map([...before.formerItems, ...before.items].map(({ skuId, number }) => [skuId, number]));
  let last = [...numbers.values()].reduce((most, number) => Math.max(most, number), 0);
  const offered = new Set(items.map(({ skuId }) => skuId));
  return {
    items: items.map((item) => ({ ...item, number: numbers.get(item.skuId) ?? ++last })),
    formerItems: [...numbers].filter(([skuId]) => !offered.has(skuId)).map(([skuId, number]) => ({ skuId, number })),
  };
}
