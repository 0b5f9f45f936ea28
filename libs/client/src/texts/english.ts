import type { Silence } from '../http/refusal.js';
import { areOnTheirWay, formatCount, formatMoney, formatTime } from './format.js';
import { secondsOf, type TextTable } from './text-table.js';

const units = (count: number): string => `${formatCount(count)} ${count === 1 ? 'item' : 'items'}`;
const peopleAhead = (count: number): string =>
  `${count === 0 ? 'Nobody is' : count === 1 ? '1 person is' : `${formatCount(count)} people are`} ahead of you`;
const coming = 'More are on their way';
const more = (time: string): string => (areOnTheirWay(time) ? coming : `More at ${formatTime(time, 'en')}`);
const seconds = (count: number): string => `${count} ${count === 1 ? 'second' : 'seconds'}`;
const reload = 'This page is out of date. Reload it and try again.';
const silences: Record<Silence, string> = {
  offline: 'No connection. Check your network and try again.',
  slow: "The shop is busy and hasn't answered yet. Please try again.",
  unreachable: "We couldn't reach the shop. Check your connection and try again.",
};

export const english: TextTable = {
  refusals: {
    INVALID_REQUEST: 'Something went wrong. Reload the page and try again.',
    UNAUTHENTICATED: 'Please log in.',
    BAD_SIGNATURE: 'Invalid signature.',
    FORBIDDEN: "You don't have permission to do this.",
    ENTRY_TOKEN_INVALID: 'Your access to the sale expired. Please try again.',
    CHALLENGE_FAILED: "We couldn't verify your browser. Please try again.",
    BUYER_BLOCKED: "Your account can't order right now. Please contact the shop.",
    NOT_ELIGIBLE: 'This sale is by invitation only. You need an invitation code to buy.',
    NOT_FOUND: "We couldn't find this in your account.",
    SALE_NOT_FOUND: "We couldn't find this sale.",
    ITEM_NOT_FOUND: "This item isn't part of the sale.",
    METHOD_NOT_ALLOWED: reload,
    SOLD_OUT: ({ remaining, mayReturn, nextUnitsAt }) =>
      nextUnitsAt
        ? `${remaining > 0 ? `Only ${remaining} left for now.` : 'Sold out for now.'} ${more(nextUnitsAt)}.`
        : `${remaining > 0 ? `Only ${remaining} left.` : 'Sold out.'}${mayReturn ? ' Unpaid items may become available again.' : ''}`,
    LIMIT_REACHED: ({ limit, scope, otherSession, unpaidReservations, productLimit }) =>
      unpaidReservations
        ? `You've reached this sale's limit of unpaid reservations (${limit}). Pay for an open order, or contact the shop.`
        : otherSession
          ? "You've already ordered in another session. The limit is one session per account."
          : {
              item: `Limit ${limit} per account for this ${productLimit ? 'product, in any size or style' : 'item'}.`,
              sale: `Limit ${limit} per account in this sale.`,
              ip: `Limit ${limit} per internet connection.`,
            }[scope],
    PRICE_CHANGED: ({ total, maxTotal }) =>
      `The price has changed. Your total is now ${formatMoney(total, 'en')} instead of ${formatMoney(maxTotal, 'en')}. Nothing was ordered.`,
    SALE_PAUSED: 'The sale is paused and will resume soon.',
    SALE_ENDED: 'The sale has ended. You can still pay for reserved items.',
    INSUFFICIENT_STOCK: "There isn't enough stock.",
    INVALID_TRANSITION: ({ reason }) =>
      reason === 'address-needed-to-pay'
        ? 'We need your shipping address before you can pay.'
        : reason === 'paid-in-shop'
          ? "Please pay in the shop's own checkout."
          : 'This is no longer possible.',
    PAYLOAD_TOO_LARGE: 'The request is too large.',
    UNSUPPORTED_MEDIA_TYPE: reload,
    IDEMPOTENCY_KEY_REUSED: "You've already placed a different order. Check your orders and try again.",
    SALE_NOT_OPEN: "The sale hasn't opened yet.",
    RATE_LIMITED: (refusal) => `Too many attempts. Try again in ${seconds(secondsOf(refusal))}.`,
    INTERNAL: 'Something went wrong. Please try again.',
    OVERLOADED: "We're very busy right now. Please try again.",
    UNAVAILABLE: 'The sale is temporarily unavailable. Please try again.',
    OUTCOME_UNKNOWN: "We couldn't confirm your order yet. Please try again. You won't order twice.",
    NO_ANSWER: ({ blockedOrigin, silence = 'unreachable' }) =>
      blockedOrigin
        ? "This sale can't be shown on this page. Please contact the shop."
        : `${silences[silence]} You won't order twice.`,
    UNEXPECTED_ANSWER: "The sale is temporarily unavailable. Please try again. You won't order twice.",
  },
  phases: {
    loading: 'The sale is loading.',
    upcoming: "The sale hasn't opened yet.",
    open: 'The sale is open.',
    'sold-out': 'Sold out. Unpaid items may become available again.',
    paused: 'The sale is paused and will resume soon.',
    ended: 'The sale has ended.',
  },
  moreAt: (time) => `Sold out for now. More at ${time}.`,
  moreComing: `Sold out for now. ${coming}.`,
  gone: 'Sold out.',
  repeated: 'This is already reserved for you. To buy more, check out first or change the quantity.',
  places: {
    draw: ({ joined }) =>
      `Places are assigned at random.${joined > 1 ? ` ${formatCount(joined)} people have joined so far.` : ''}`,
    drawn: ({ ahead, unitsLeft }) => `You're in the queue. ${peopleAhead(ahead)}. ${units(unitsLeft)} left.`,
    waiting: ({ ahead, unitsLeft }) => `${peopleAhead(ahead)}. ${units(unitsLeft)} left.`,
    paused: ({ ahead }) => `The queue is paused. ${peopleAhead(ahead)}. You'll keep your place.`,
    'sold-out': ({ ahead, unitsUnpaid, nextUnitsAt }) =>
      nextUnitsAt
        ? `Sold out for now. ${more(nextUnitsAt)}${areOnTheirWay(nextUnitsAt) ? '' : ', when the queue resumes'}. ${peopleAhead(ahead)}.`
        : unitsUnpaid === 0
          ? `Sold out. ${peopleAhead(ahead)} on the waitlist.`
          : `Sold out, but ${units(unitsUnpaid)} ${unitsUnpaid === 1 ? 'is' : 'are'} still unpaid and may go to the waitlist. ${peopleAhead(ahead)}.`,
  },
  odds: {
    likely: 'Your chances are good.',
    possible: 'You still have a chance.',
    unlikely: 'Your chances are low.',
  },
};
