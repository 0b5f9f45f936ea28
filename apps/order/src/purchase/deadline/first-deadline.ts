import { isRehearsal } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import type { SaleCopy } from '../../stock/sale/sale.store.js';

const minuteMs = 60_000;
/** A thousand emails and checkouts per minute stay below Stripe's default limit of 25 per second. */
const perWinnerMs = minuteMs / 1_000;
/** Unpaid units are not kept from the rest of the queue for longer than this. */
const extraMaxMs = 60 * minuteMs;

/**
 * Everyone gets the checkout window, and buyers who pay at pickup have until the sale's date.
 * @param extraMs a winner's additional time, which ends with the waitlist
 */
export function payByOf(
  { collectByMs, paymentWindowMs, waitlistEndsAtMs }: SaleCopy,
  nowMs: number,
  extraMs = 0,
): Date {
  const usualMs = nowMs + paymentWindowMs;
  return new Date(Math.max(collectByMs ?? 0, usualMs, Math.min(usualMs + extraMs, waitlistEndsAtMs ?? Infinity)));
}

interface Round {
  nowMs: number;
  /** The entries that win in this round. */
  winners: number;
  /** The free units before the round, by item, if more rounds follow at once. */
  free: Record<string, number> | null;
}

/**
 * Books the winners' checkouts, and returns how much longer than usual they may take to pay: one minute per full thousand buyers who win at
 * about the same time. That includes the next rounds, because the first winners share the payment provider with the last.
 * Call it before the round's entries stop waiting.
 */
export async function bookCheckoutTime(
  tx: Transaction,
  saleId: string,
  { nowMs, winners, free }: Round,
): Promise<number> {
  if (winners === 0 || isRehearsal(saleId)) return 0;
  const [row] = await tx.query<{ bookedMs: number; expected: number }>({
    name: 'queue-book-checkouts',
    text: `UPDATE queue SET checkouts_until_ms = least(greatest(checkouts_until_ms, $2) + $3, $2 + ${extraMaxMs}) WHERE sale_id = $1
      RETURNING checkouts_until_ms - $2 AS "bookedMs",
        (SELECT least(max(entries), sum(least(entries, greatest(($4::jsonb ->> item_id)::int, 0))))::int
         FROM queue_demand WHERE sale_id = $1 AND block = -1) AS expected`,
    values: [saleId, nowMs, winners * perWinnerMs, JSON.stringify(free ?? {})],
  });
  const neededMs = row!.bookedMs + Math.max(0, row!.expected - winners) * perWinnerMs;
  return Math.min(extraMaxMs, Math.floor(neededMs / minuteMs) * minuteMs);
}
