import { because, isRaffle, type Cause } from '@floodgate/contracts';
import type { Sale } from '../sale.js';
import { keptItems } from './changed-fields.js';

/**
 * Why a change would make a raffle worse for its entrants; null if it would not. An entry keeps its price, so a price can rise while new
 * entrants can accept it. All entries share one time to pay: a short one would let a unit run through the numbers, up to a friend's.
 */
export function worseForEntrants(sale: Sale, changes: Partial<Sale>, nowMs: number): Cause | null {
  if (!isRaffle(sale) || nowMs < sale.opensAtMs) return null;
  if ((changes.paymentWindowSeconds ?? Infinity) < sale.paymentWindowSeconds) return 'raffle-payment-window-fixed';
  if (nowMs < sale.entriesCloseAtMs!) return null;
  const dearer = keptItems(sale.items, changes.items).find(
    ({ before, after }) => after.price.amount > before.price.amount,
  );
  if (dearer) return because('raffle-price-fixed', { skuId: dearer.after.skuId });
  return null;
}
