import { isRaffle } from '@floodgate/contracts';
import type { Sale } from '../sale.js';

/**
 * Why a change would make a raffle worse for its entrants; null if it would not. Once the entries have closed, nobody can accept a new
 * offer any more.
 */
export function worseForEntrants(sale: Sale, changes: Partial<Sale>, nowMs: number): string | null {
  if (!isRaffle(sale) || nowMs < sale.entriesCloseAtMs!) return null;
  const dearer = changes.items?.find((item, at) => item.price.amount > sale.items[at]!.price.amount);
  if (dearer)
    return `The price of ${dearer.skuId} cannot be raised any more: the raffle's entries have closed, and winners pay at most the price at which they entered.`;
  if ((changes.paymentWindowSeconds ?? Infinity) < sale.paymentWindowSeconds)
    return "The time to pay cannot be shortened any more: the raffle's entries have closed, and its entrants count on it.";
  return null;
}
