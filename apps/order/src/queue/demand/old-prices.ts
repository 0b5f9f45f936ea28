import type { Database, Transaction } from '@floodgate/platform';
import { readPricedItems } from '../../stock/offer/present-prices.js';
import { quoteOf } from '../../purchase/steps/order-offer.js';
import { honouredPriceOf } from '../edits/honoured-price.js';
import type { Entry } from '../state/entry-sql.js';
import { readOffer, type QueueSale } from '../state/queue-sales.js';

export type Wish = Pick<Entry, 'items' | 'maxTotal' | 'madeAtMs'>;

/** The wishes that would pay less than the sale's page now shows, each with what it would pay as its `maxTotal`. */
export async function atOldPrices<W extends Wish>(
  from: Database | Transaction,
  sale: QueueSale,
  wishes: readonly W[],
): Promise<W[]> {
  if (wishes.length === 0) return [];
  const itemIds = wishes.flatMap(({ items }) => items.map(({ itemId }) => itemId));
  const priced = await readPricedItems(from, sale.saleId, itemIds);
  const offer = await readOffer(from, sale, wishes);
  // A rise reaches orders ten seconds after it reaches the page, so look past that delay.
  const prices = { sale, stock: { find: (_: number, itemId: string) => priced.get(itemId) }, nowMs: Infinity };
  return wishes.flatMap((wish) => {
    if (honouredPriceOf(sale, offer.itemOf, wish)) return []; // The merchant has already chosen.
    const { total } = quoteOf(prices, { ...wish, pricedAtMs: wish.madeAtMs }, Infinity);
    return total < offer.totalOf(wish.items) ? [{ ...wish, maxTotal: total }] : [];
  });
}
