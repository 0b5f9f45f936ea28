import { totalOf, type Money, type ReservationItem, type SaleView } from '@floodgate/client';
import { selection, type Purchase } from '../use-purchase.js';

/** An order of these items costs `total`, but the buyer has accepted only `maxTotal`. */
export interface PriceChange {
  items: readonly ReservationItem[];
  total: Money;
  maxTotal: Money;
}

/** A buyer who comes back after this time looks at the present prices anyway. */
const recentMs = 10 * 60_000;

/** What the buyer has to confirm, and the button that it belongs to. The gateway, the page or the order service may have noticed it. */
export function priceChangeIn(
  view: SaleView,
  purchase: Purchase,
  nowMs: number,
): (PriceChange & { of: string }) | null {
  const { busy, refusal, reservations } = view;
  const { press, chosen, isAsked } = purchase;
  if (busy === 'reserving') return null;
  if (refusal?.code === 'PRICE_CHANGED' && press?.items)
    return { of: press.of, items: press.items, total: refusal.total, maxTotal: refusal.maxTotal };
  const ofChoice = changeOfChoice(view, purchase);
  if (ofChoice) return { of: selection, items: chosen, ...ofChoice };
  const [newest] = reservations;
  if (!newest?.priceChanged || isAsked || nowMs - Date.parse(newest.updatedAt) > recentMs) return null;
  return { of: newest.items[0]!.itemId, items: newest.items, ...newest.priceChanged };
}

/** Whether the selected items cost more than when the buyer asked for them. So a waiting buyer can confirm before the turn. */
export function changeOfChoice({ sale }: SaleView, { chosen, maxTotal }: Purchase): Omit<PriceChange, 'items'> | null {
  const total = sale && totalOf(sale, chosen);
  return total && maxTotal && total.amount > maxTotal.amount ? { total, maxTotal } : null;
}
