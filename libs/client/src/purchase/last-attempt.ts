import type { Refusal } from '../http/refusal.js';
import type { SaleView } from '../session/sale-view.js';
import type { Sale } from '../types.js';
import type { PurchaseAttempt } from './types.js';

/** Caches may serve a stock this old, so only a later poll shows that a refused item is back. */
const staleStockMs = 5_000;

/** The item that a first-come sale has just refused as sold out, although the page's stock may not say so yet. */
export const refusedAsGone = (sale: Sale | null, refusal: Refusal | undefined): string | undefined =>
  sale?.firstCome && refusal?.code === 'SOLD_OUT' && refusal.remaining === 0 ? refusal.itemId : undefined;

/** Drops the attempt's refusal once it would contradict the page, for example because the item is back in stock. */
export function withoutStaleRefusal(
  attempt: PurchaseAttempt,
  before: SaleView,
  now: SaleView,
  refusedAtMs: number,
): PurchaseAttempt {
  const { refusal, ...rest } = attempt;
  if (!refusal || attempt.kind === 'address') return attempt;
  const goneId = refusedAsGone(now.sale, refusal);
  // The item may have come back between two polls, so that the page never saw it sold out.
  const isBack = goneId && unitsOf(now, goneId) > 0 && Date.parse(now.sale!.asOf) > refusedAtMs + staleStockMs;
  return isBack || refusal !== now.refusal || hasEnded(refusal, before, now) ? rest : attempt;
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
