import { because, isRaffle, type Cause } from '@floodgate/contracts';
import type { Sale } from '../sale.js';

/**
 * Why a change would make a raffle worse for its entrants; null if it would not. Once the entries have closed, nobody can accept a new
 * offer any more.
 */
export function worseForEntrants(sale: Sale, changes: Partial<Sale>, nowMs: number): Cause | null {
  if (!isRaffle(sale) || nowMs < sale.entriesCloseAtMs!) return null;
  const dearer = changes.items?.find((item, at) => item.price.amount > sale.items[at]!.price.amount);
  if (dearer) return because('raffle-price-fixed', { skuId: dearer.skuId });
  if ((changes.paymentWindowSeconds ?? Infinity) < sale.paymentWindowSeconds) return 'raffle-payment-window-fixed';
  return null;
}
