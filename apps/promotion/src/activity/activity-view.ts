import { createHash } from 'node:crypto';
import { accept, refuse, saleStateAt, type ActivityView, type Outcome, type Refusal } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { Sale } from '../sale/sale.js';
import { earlyEndOf } from '../sale/sale-view.js';
import { leftoversView } from '../sale/sessions/leftovers.js';

export const noSuchActivity = (): Refusal => refuse('NOT_FOUND', 'activity-not-found');

/** An activity as staff see it. Refuses with `NOT_FOUND` if it has no sales. */
export function activityView(sales: readonly Sale[], nowMs: number): Outcome<ActivityView> {
  const [first] = sales;
  if (!first?.activity) return noSuchActivity();
  const sorted = sales.toSorted((a, b) => a.opensAtMs - b.opensAtMs || (a.id < b.id ? -1 : 1));
  return accept({
    ...first.activity,
    merchantId: first.merchantId,
    revision: revisionOf(sales),
    sessions: sorted.map((sale) => ({
      saleId: sale.id,
      title: sale.title,
      state: saleStateAt(sale, nowMs),
      opensAt: isoTime(sale.opensAtMs),
      closesAt: isoTime(sale.closesAtMs),
      ...earlyEndOf(sale),
      itemCount: sale.items.length,
      units: sale.items.reduce((sum, { quota }) => sum + quota, 0),
      leftovers: leftoversView(sale, sales),
      rejectionReason: sale.rejectionReason,
    })),
  });
}

/** Changes when a session changes, comes or goes. */
export function revisionOf(sales: readonly Sale[]): string {
  const versions = sales.map(({ id, version }) => `${id} ${version}`).toSorted();
  return createHash('sha256').update(versions.join()).digest('hex').slice(0, 32);
}
