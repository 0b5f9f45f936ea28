import { allocatesUntilMs, isFirstCome, type SaleDocument } from '@floodgate/contracts';
import type { LaneSnapshot } from './lane-snapshot.js';

/**
 * Whether an unpaid order can expire while the sale or its waitlist still sells the units. If not, only a cancellation brings them back,
 * and nobody should be told to wait.
 * @param itemId only orders of this item
 */
export function mayReturn(document: SaleDocument, lanes: readonly LaneSnapshot[], itemId?: string): boolean {
  return lanes.some((lane) => {
    if (itemId === undefined) return lane.unsettledUnits > 0 && expiresInTime(document, lane.unsettledSinceMs);
    const stock = lane.items.get(itemId);
    return !!stock && stock.unsettled > 0 && expiresInTime(document, stock.unsettledSinceMs);
  });
}

/** The same for unpaid orders that seckill has reported, which may be too new for the sale cache. */
export function reportedMayReturn(
  document: SaleDocument,
  lanes: readonly LaneSnapshot[],
  itemId: string,
  nowMs: number,
): boolean {
  return expiresInTime(document, lanes.length === 0 ? 0 : nowMs) || mayReturn(document, lanes, itemId);
}

function expiresInTime(document: SaleDocument, orderedAtMs: number): boolean {
  const { opensAtMs, closesAtMs, paymentWindowMs, collectByMs = null } = document;
  const dueAtMs = collectByMs ?? Math.max(opensAtMs, orderedAtMs) + paymentWindowMs;
  if (dueAtMs < closesAtMs && !document.waitlistEndsAtMs) return true;
  if (isFirstCome(document)) return false;
  const { winnersWindowSeconds, onePerHousehold, waitlistEndsAtMs, entriesCloseAtMs, returns = 'line' } = document;
  const waitlist = { winnersWindowSeconds, onePerHousehold, waitlistEndsAtMs, entriesCloseAtMs, returns };
  // A paused sale may resume.
  return dueAtMs < allocatesUntilMs({ ...waitlist, state: 'ARMED', closesAtMs, collectByMs, paymentWindowMs });
}
