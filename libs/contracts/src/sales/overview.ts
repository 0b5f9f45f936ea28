import { counted } from '../counted.js';
import type { Schema } from '../views/schema.js';

export type SaleOverview = Schema<'SaleOverview'>;

/** A queue that has work counts as stalled after this long without progress. */
export const stalledAfterMs = 5_000;
/** Fetching the public random number and ranking the entries normally takes less than this. */
export const drawLateAfterMs = 30_000;

/** For each status, a headline, and the figures or the action behind it. */
export type OverviewTexts = Record<
  SaleOverview['status'],
  (overview: SaleOverview, timeText: (iso: string) => string) => [headline: string, detail: string]
>;

const n = (count: number): string => count.toLocaleString('en');
const people = (count: number): string => counted(count, 'person', 'people');
const peopleAre = (count: number): string => counted(count, 'person is', 'people are');
const units = (count: number): string => counted(count, 'unit', 'units');
const waiting = (count: number): string => (count > 0 ? `${peopleAre(count)} waiting. ` : '');
const unpaid = ({ awaitingPayment }: SaleOverview['total']): string =>
  awaitingPayment > 0 ? `${counted(awaitingPayment, 'unit is', 'units are')} awaiting payment. ` : '';
const sold = (total: SaleOverview['total']): string => `${n(total.paid)} of ${units(total.units)} sold`;

/** The console, the CLI and digests all say the same. */
export const overviewTexts: OverviewTexts = {
  upcoming: (sale, time) => ['Not open yet', `${waiting(sale.total.waiting)}The sale opens on ${time(sale.nextAt!)}.`],
  joining: (sale, time) => [
    'Taking entries',
    `${people(sale.total.waiting)} entered for ${units(sale.total.units)} so far. The draw is on ${time(sale.nextAt!)}.`,
  ],
  drawing: (sale) => ['The draw is under way', `${peopleAre(sale.total.waiting)} waiting for the result.`],
  'draw-late': (sale) => [
    'The draw is delayed',
    `${waiting(sale.total.waiting)}No orders are placed until it’s complete.`,
  ],
  paused: (sale) => [
    'Paused',
    `${waiting(sale.total.waiting)}${unpaid(sale.total)}No new orders until the sale resumes.`,
  ],
  stopped: (sale) => [
    'Selling is stopped',
    `${waiting(sale.total.waiting)}Your platform team stopped it, and can restart it.`,
  ],
  stalled: (sale) => [
    'Stalled: no orders are being placed',
    `${waiting(sale.total.waiting)}Contact your platform team if this continues.`,
  ],
  'other-session': (sale) => [
    'Waiting for the previous session',
    `${waiting(sale.total.waiting)}Orders start once it’s clear who bought there.`,
  ],
  serving: (sale) => ['Placing winners’ orders', `${waiting(sale.total.waiting)}No action needed.`],
  'price-changed': ({ askedToAccept }) => [
    'Waiting for buyers to accept the new price',
    `${peopleAre(askedToAccept)} skipped until they accept it, or you lower it again.`,
  ],
  'no-inventory': ({ total }) => [
    'Out of inventory',
    `${waiting(total.waiting)}Update your inventory or add voucher codes to sell the remaining units.`,
  ],
  skipped: ({ total }) => [
    'No one in the queue can buy',
    `${waiting(total.waiting)}Those next in line are blocked, or over a purchase or price limit.`,
  ],
  'awaiting-payment': ({ total }) => [
    'Waiting for buyers to pay',
    unpaid(total) +
      (total.waiting > 0
        ? `${peopleAre(total.waiting)} waiting, and unpaid units pass to them automatically.`
        : 'No action needed.'),
  ],
  'next-wave': ({ total }) => [
    'Waiting for the next wave',
    `${waiting(total.waiting)}More units will be released automatically.`,
  ],
  'needs-stock': ({ total }) => [
    total.left > 0 ? 'The items in demand are sold out' : 'Sold out',
    `${waiting(total.waiting)}Add stock to sell to them.`,
  ],
  selling: ({ total }) => ['Selling normally', `${unpaid(total)}${units(total.left)} left, and no one is waiting.`],
  'all-served': ({ total }) => ['No entrants are left', `${sold(total)}.`],
  'sold-out': ({ total }) => ['Sold out', `${sold(total)}.`],
  waitlist: ({ total, waitlistUntil }, time) => [
    'Closed, with the waitlist still running',
    `${waiting(total.waiting)}${unpaid(total)}Unpaid and refunded units go to the waitlist until ${time(waitlistUntil!)} at the latest.`,
  ],
  ended: ({ total }) => [
    `Ended with ${sold(total)}`,
    unpaid(total) +
      (total.entered > 0
        ? `${people(total.entered)} entered, and ${total.waiting > 0 ? n(total.waiting) : 'no one'} missed out.`
        : ''),
  ],
  cancelled: () => ['Cancelled', 'Unpaid orders are cancelled and paid orders refunded.'],
};

/** The status as plain text. One from a later release is shown by its name. */
export function overviewSentence(overview: SaleOverview): string {
  if (!(overview.status in overviewTexts)) return overview.status;
  const status = overviewTexts[overview.status](overview, (iso) => iso).join('. ');
  return status.trim() + rushText(overview) + lapseText(overview);
}

function lapseText({ lapsingWins }: SaleOverview): string {
  if (!lapsingWins) return '';
  const { expired, paid, suggestedWindowSeconds: seconds } = lapsingWins;
  const advice = seconds ? ` Set winnersWindowSeconds to ${seconds} to reach more of the waitlist in time.` : '';
  return ` ${n(expired)} of ${n(expired + paid)} wins expired unpaid.${advice}`;
}

/** A first-come sale has attempts instead of entrants. */
function rushText({ attempts, soldOutAfterMs }: SaleOverview): string {
  const soldOut = soldOutAfterMs === undefined ? '' : ` Sold out in ${n(Math.round(soldOutAfterMs / 100) / 10)} s.`;
  return (attempts ? ` ${counted(attempts, 'attempt', 'attempts')}.` : '') + soldOut;
}
