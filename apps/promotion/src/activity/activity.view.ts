import { accept, refuse, saleStateAt, type ActivityView, type Outcome, type Refusal } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { Sale } from '../sale/sale.js';

export const noSuchActivity = (): Refusal => refuse('NOT_FOUND', 'There is no such activity.');

/** An activity as staff see it. Refuses with `NOT_FOUND` if it has no sales. */
export function activityView(sales: readonly Sale[], nowMs: number): Outcome<ActivityView> {
  const [first] = sales;
  if (!first?.activity) return noSuchActivity();
  const sorted = sales.toSorted((a, b) => a.opensAtMs - b.opensAtMs || (a.id < b.id ? -1 : 1));
  return accept({
    ...first.activity,
    merchantId: first.merchantId,
    sessions: sorted.map((sale) => ({
      saleId: sale.id,
      title: sale.title,
      state: saleStateAt(sale, nowMs),
      opensAt: isoTime(sale.opensAtMs),
      closesAt: isoTime(sale.closesAtMs),
      itemCount: sale.items.length,
      units: sale.items.reduce((sum, { quota }) => sum + quota, 0),
      rejectionReason: sale.rejectionReason,
    })),
  });
}
