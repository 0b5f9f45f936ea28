import type { Database, Transaction } from '@floodgate/platform';
import { readPricedItems } from '../../stock/offer/present-prices.js';
import { quoteOf } from '../../purchase/steps/order-offer.js';
import { honouredPriceOf } from '../edits/honoured-price.js';
import type { Entry } from '../state/entry-sql.js';
import { readOffer, type QueueSale } from '../state/queue-sales.js';

export type PricedEntry = Pick<Entry, 'items' | 'maxTotal' | 'madeAtMs'>;

/** The entries that would pay less than the sale's page now shows, each with what it would pay as its `maxTotal`. */
export async function atOldPrices<E extends PricedEntry>(
  from: Database | Transaction,
  sale: QueueSale,
  entries: readonly E[],
): Promise<E[]> {
  if (entries.length === 0) return [];
  const itemIds = entries.flatMap(({ items }) => items.map(({ itemId }) => itemId));
  const priced = await readPricedItems(from, sale.saleId, itemIds);
  const offer = await readOffer(from, sale, entries);
  // A rise reaches orders ten seconds after it reaches the page, so look past that delay.
  const prices = { sale, stock: { find: (_: number, itemId: string) => priced.get(itemId) }, nowMs: Infinity };
  return entries.flatMap((entry) => {
    if (honouredPriceOf(sale, offer.itemOf, entry)) return []; // The merchant has already chosen.
    const { total } = quoteOf(prices, { ...entry, pricedAtMs: entry.madeAtMs }, Infinity);
    return total < offer.totalOf(entry.items) ? [{ ...entry, maxTotal: total }] : [];
  });
}
