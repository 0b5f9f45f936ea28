import { because, type Why } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { Sale } from '../sale.js';

const dayMs = 86_400_000;
/** Merchants plan a sale weeks ahead. If its date is more than half a year away, the year is probably wrong. */
const plannedMaxMs = 180 * dayMs;

/** Returns a question about a date that is probably a mistake, or null if both dates are plausible. */
export function unlikelyDate(
  { opensAtMs, closesAtMs }: Pick<Sale, 'opensAtMs' | 'closesAtMs'>,
  nowMs: number,
): Why | null {
  const fromNow = Math.round((opensAtMs - nowMs) / dayMs);
  if (opensAtMs - nowMs > plannedMaxMs)
    return because('opening-far-ahead', { days: fromNow, opensAt: isoTime(opensAtMs) });
  if (nowMs - opensAtMs > dayMs) return because('opening-long-ago', { days: -fromNow, opensAt: isoTime(opensAtMs) });
  const lengthMs = closesAtMs - Math.max(nowMs, opensAtMs);
  return lengthMs > plannedMaxMs
    ? because('sale-very-long', { days: Math.round(lengthMs / dayMs), closesAt: isoTime(closesAtMs) })
    : null;
}
