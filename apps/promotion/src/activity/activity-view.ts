import { createHash } from 'node:crypto';
import { accept, refuse, saleStateAt, type ActivityView, type Outcome, type Refusal } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { Sale } from '../sale/sale.js';
import { isPublic } from '../sale/sale-updates.js';
import { earlyEndOf } from '../sale/sale-view.js';
import { leftoversView } from '../sale/sessions/leftovers.js';
import { isUnclosed } from '../sale/sessions/session-limits.js';
import type { SessionPage } from './session-page.js';

export const noSuchActivity = (): Refusal => refuse('NOT_FOUND', 'activity-not-found');

/** An activity as staff see it. Refuses with `NOT_FOUND` if it has no sales. */
export function activityView(
  { shownIds, sessions: sales, nextCursor }: SessionPage,
  nowMs: number,
): Outcome<ActivityView> {
  const [first] = sales;
  if (!first?.activity) return noSuchActivity();
  const sorted = sales
    .filter(({ id }) => shownIds.includes(id))
    .sort((a, b) => a.opensAtMs - b.opensAtMs || (a.id < b.id ? -1 : 1));
  return accept({
    ...first.activity,
    merchantId: first.merchantId,
    revision: revisionOf(sales.filter((sale) => isUnclosed(sale, nowMs))),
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
    nextCursor,
  });
}

/** Changes when an unapproved session changes, comes or goes. Sessions that sell in the meantime don't void a review. */
export function revisionOf(sales: readonly Sale[]): string {
  const versions = sales
    .filter((sale) => !isPublic(sale))
    .map(({ id, version }) => `${id} ${version}`)
    .toSorted();
  return createHash('sha256').update(versions.join()).digest('hex').slice(0, 32);
}
