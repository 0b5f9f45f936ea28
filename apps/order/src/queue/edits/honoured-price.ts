import { priceOf } from '@floodgate/contracts';
import type { Entry } from '../state/entry-sql.js';
import type { QueueSale } from '../state/queue-sales.js';

/** For this long after an edit, an entry may still be accepted on the old terms, because the edit is on its way here. */
export const editLagMs = 10_000;

/**
 * The lower total that the merchant honours for an entry, and the moment from which its order takes the prices. Null if the current
 * prices apply.
 */
export function honouredPriceOf(
  sale: Pick<QueueSale, 'edits' | 'shipping'>,
  itemOf: (itemId: string) => { kind: string; price: number } | undefined,
  { items, maxTotal, madeAtMs }: Pick<Entry, 'items' | 'maxTotal' | 'madeAtMs'>,
): { total: number; pricedAtMs: number } | null {
  const prices = sale.edits?.prices;
  if (!prices || !items.some(({ itemId }) => itemId in prices)) return null;
  const quoteAt = (atMs: number): { total: number; pricedAtMs: number } => {
    const lines = items.flatMap(({ itemId, quantity }) => {
      const item = itemOf(itemId);
      const former = prices[itemId]?.find(({ untilMs }) => atMs <= untilMs);
      return item ? { kind: item.kind, price: item.price, quantity, untilMs: Infinity, ...former } : [];
    });
    return { total: priceOf(sale, lines).amount, pricedAtMs: Math.min(...lines.map(({ untilMs }) => untilMs)) - 1 };
  };
  const accepted = [madeAtMs, madeAtMs - editLagMs].map(quoteAt).find(({ total }) => total <= (maxTotal ?? Infinity));
  return accepted && accepted.total < quoteAt(Infinity).total ? accepted : null;
}
