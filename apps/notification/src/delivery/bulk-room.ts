import type { BulkUse } from '../channels/smtp/bulk-ceiling.js';

const hourMs = 3_600_000;
/** No list is spread over more than a day. */
const spanMaxMs = 24 * hourMs;

interface BulkLimits {
  perSecond: number;
  perHour: number | null;
  perDay: number | null;
}

/**
 * How many bulk mails can leave in this time.
 * @param used the mails that have left, and still count against the ceilings at the end of that time
 */
export function bulkRoom(limits: BulkLimits, spanMs: number, used: BulkUse = { inHour: 0, inDay: 0 }): number {
  const { perSecond, perHour, perDay } = limits;
  const usableMs = Math.min(Math.max(0, spanMs), spanMaxMs);
  const room = Math.min(
    Math.floor((usableMs / 1_000) * perSecond),
    perHour === null ? Infinity : Math.floor(perHour * Math.max(1, usableMs / hourMs)) - used.inHour,
    perDay === null ? Infinity : perDay - used.inDay,
  );
  return Math.max(0, room);
}
