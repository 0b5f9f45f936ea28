import { isoTime } from '@floodgate/platform';
import type { Sale } from '../sale.js';

const dayMs = 86_400_000;
/** Merchants plan a sale weeks ahead. If its date is more than half a year away, the year is probably wrong. */
const plannedMaxMs = 180 * dayMs;

/** Returns a question about a date that is probably a mistake, or null if both dates are plausible. */
export function unlikelyDate(
  { opensAtMs, closesAtMs }: Pick<Sale, 'opensAtMs' | 'closesAtMs'>,
  nowMs: number,
): string | null {
  const fromNow = Math.round((opensAtMs - nowMs) / dayMs);
  if (opensAtMs - nowMs > plannedMaxMs)
    return `Opens in ${fromNow} days, at ${isoTime(opensAtMs)}: is that the right year?`;
  if (nowMs - opensAtMs > dayMs)
    return `The opening was ${-fromNow} days ago, at ${isoTime(opensAtMs)}: is that the right date?`;
  const lengthMs = closesAtMs - Math.max(nowMs, opensAtMs);
  return lengthMs > plannedMaxMs
    ? `Stays open for ${Math.round(lengthMs / dayMs)} days, until ${isoTime(closesAtMs)}: is that the right year?`
    : null;
}
