import type { Refusal } from '../http/refusal.js';
import type { SaleView } from '../session/sale-view.js';
import type { PurchaseAttempt } from './types.js';

/** Drops the attempt's refusal once it would contradict the page, for example because the item is back in stock. */
export function withoutStaleRefusal(attempt: PurchaseAttempt, before: SaleView, now: SaleView): PurchaseAttempt {
  const { refusal, ...rest } = attempt;
  if (!refusal || attempt.kind === 'address') return attempt;
  return refusal !== now.refusal || hasEnded(refusal, before, now) ? rest : attempt;
}

function hasEnded(refusal: Refusal, before: SaleView, now: SaleView): boolean {
  switch (refusal.code) {
    case 'SOLD_OUT':
      return unitsOf(now, refusal.itemId) > unitsOf(before, refusal.itemId);
    case 'SALE_PAUSED':
    case 'SALE_NOT_OPEN':
      return before.phase !== 'open' && now.phase === 'open';
    case 'LIMIT_REACHED':
      return openOrders(now) < openOrders(before);
    case 'NO_ANSWER':
    case 'OUTCOME_UNKNOWN':
      // The request got through after all, so offering it again could order twice.
      return now.reservations.length > before.reservations.length || openOrders(now) < openOrders(before);
    default:
      return false;
  }
}

const unitsOf = ({ sale }: SaleView, itemId: string): number =>
  sale?.items.find(({ id }) => id === itemId)?.remaining ?? 0;

const openOrders = ({ reservations }: SaleView): number =>
  reservations.filter(({ state }) => state === 'ORDERED').length;
