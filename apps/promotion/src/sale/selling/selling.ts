import { allocatesUntilMs, saleStateAt, type SaleView } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { Sale } from '../sale.js';

/** Whether the sale can place more orders, now or later. After the close, it can until the order service says otherwise. */
export function canSell(sale: Sale, nowMs: number): boolean {
  const state = saleStateAt(sale, nowMs);
  if (state !== 'ENDED') return ['APPROVED', 'ARMED', 'OPEN', 'PAUSED'].includes(state);
  if (sale.state === 'APPROVED' || sale.archived) return false;
  if (!sale.sellingEndedAtMs) return true;
  // The order service may have ended the sale at its old closing time, before an extension reached it.
  return sale.state !== 'ENDED' && sale.sellingEndedAtMs < sale.closesAtMs;
}

/** The latest time at which the sale's queue can allocate a unit. */
export const lastWinAtMs = (sale: Sale): number =>
  allocatesUntilMs({ ...sale, paymentWindowMs: sale.paymentWindowSeconds * 1_000 });

/** Whether the sale has closed, and its waitlist still gets free units. */
export const hasRunningWaitlist = (sale: Sale, nowMs: number): boolean =>
  nowMs >= sale.closesAtMs && nowMs < lastWinAtMs(sale) && canSell(sale, nowMs);

export const sellingView = (sale: Sale, nowMs: number): Pick<SaleView, 'canSell' | 'waitlistUntil'> => ({
  canSell: canSell(sale, nowMs),
  ...(hasRunningWaitlist(sale, nowMs) && { waitlistUntil: isoTime(lastWinAtMs(sale)) }),
});
