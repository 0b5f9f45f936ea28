import { formatCount, formatMoney, formatTime } from './format.js';
import { roughly, secondsOf, type TextTable } from './text-table.js';

const units = (count: number): string => `${formatCount(count)} ${count === 1 ? 'unit' : 'units'}`;
const peopleAhead = (count: number): string =>
  `${count === 0 ? 'Nobody is' : count === 1 ? '1 person is' : `${formatCount(count)} people are`} ahead of you`;
const minutes = (count: number): string => `${count} ${count === 1 ? 'minute' : 'minutes'}`;
const reload = 'This page is out of date. Reload it and try again.';

export const english: TextTable = {
  refusals: {
    INVALID_REQUEST: 'Something in the request is not valid. Reload the page and try again.',
    UNAUTHENTICATED: 'Please log in.',
    BAD_SIGNATURE: 'The signature is not valid.',
    FORBIDDEN: 'Your account is not allowed to do this.',
    ENTRY_TOKEN_INVALID: 'Your entry to the sale has expired. Press the button again.',
    CHALLENGE_FAILED: 'Your browser did not pass the check against bots. Press the button again.',
    BUYER_BLOCKED: 'Your account cannot buy at the moment. Please contact the shop.',
    NOT_ELIGIBLE:
      'This sale is only for invited customers, and your account is not among them. An invitation code lets you in.',
    NOT_FOUND: 'This does not exist, or it belongs to another account.',
    SALE_NOT_FOUND: 'This sale does not exist.',
    ITEM_NOT_FOUND: 'This item is not part of the sale.',
    METHOD_NOT_ALLOWED: reload,
    SOLD_OUT: ({ remaining, mayReturn, nextUnitsAt }) =>
      nextUnitsAt
        ? `${remaining > 0 ? `Only ${remaining} left for now.` : 'Everything is taken for now.'} More at ${formatTime(nextUnitsAt, 'en')}.`
        : `${remaining > 0 ? `Only ${remaining} left.` : 'Sold out.'}${mayReturn ? ' If others do not pay in time, units come back.' : ''}`,
    NOT_SOLD_OUT: 'There are units again: you can buy now.',
    NO_WISHES: 'In this sale, units that come back are sold to the people on this page.',
    LIMIT_REACHED: ({ limit, scope, otherSession, unpaidReservations, productLimit }) =>
      unpaidReservations
        ? `You have reached this sale's limit of unpaid reservations (${limit}). If one is still open, pay for it. Otherwise, contact the shop.`
        : otherSession
          ? 'You have bought in another session. Each customer can buy in one of them.'
          : {
              item: `Each customer can buy at most ${limit} of this ${productLimit ? 'product, in any size or style' : 'item'}.`,
              sale: `Each customer can buy at most ${limit} in this sale.`,
              ip: `At most ${limit} can be bought over one internet connection.`,
            }[scope],
    PRICE_CHANGED: ({ total, maxTotal }) =>
      `The price has changed: the total is now ${formatMoney(total, 'en')}, not ${formatMoney(maxTotal, 'en')}. Nothing was ordered.`,
    SALE_PAUSED: 'The sale is paused. It will continue soon.',
    SALE_ENDED: 'The sale has ended. You can still pay for what you have reserved.',
    INSUFFICIENT_STOCK: 'There are not enough free units.',
    INVALID_TRANSITION: 'This is no longer possible.',
    PAYLOAD_TOO_LARGE: 'The request is too large.',
    UNSUPPORTED_MEDIA_TYPE: reload,
    IDEMPOTENCY_KEY_REUSED: 'You have already ordered something else here. Look at your orders, then try again.',
    SALE_NOT_OPEN: 'The sale is not open yet.',
    RATE_LIMITED: (refusal) => `Too many attempts. Try again in ${secondsOf(refusal)} s.`,
    INTERNAL: 'Something went wrong on our side. Please try again.',
    OVERLOADED: 'Very many people are buying right now. Please try again.',
    UNAVAILABLE: 'The sale cannot be reached at the moment. Please try again.',
    OUTCOME_UNKNOWN: 'We do not know yet if you got it. Press the button again to find out: you will not buy twice.',
    NO_ANSWER: ({ blockedOrigin }) =>
      blockedOrigin
        ? 'This sale cannot be shown on this page. Please contact the shop.'
        : 'No connection. Check your network and try again: you will not buy twice.',
    UNEXPECTED_ANSWER: 'The sale cannot be reached at the moment. Please try again: you will not buy twice.',
  },
  phases: {
    loading: 'The sale is loading.',
    upcoming: 'The sale has not opened yet.',
    open: 'The sale is open.',
    'sold-out': 'Sold out. If others do not pay in time, units come back.',
    paused: 'The sale is paused. It will continue soon.',
    ended: 'The sale has ended.',
  },
  moreAt: (time) => `Everything is taken for now. More at ${time}.`,
  repeated: 'This is already reserved for you. To get more, choose another quantity, or pay first.',
  places: {
    joining: ({ ahead, unitsLeft }) =>
      `Many people are joining the line at the moment. Keep this page open to get your place. ${peopleAhead(ahead)}. ${units(unitsLeft)} left.`,
    draw: ({ joined }) =>
      `You take part in the draw for places in the line${joined > 1 ? `, with ${formatCount(joined)} people so far` : ''}. Joining early gives no better number.`,
    drawn: ({ ahead, unitsLeft }) => `You have a place in the line. ${peopleAhead(ahead)}. ${units(unitsLeft)} left.`,
    waiting: ({ ahead, unitsLeft, waitMs }) =>
      `${peopleAhead(ahead)}. ${units(unitsLeft)} left.${waitMs === null ? '' : ` Your turn comes in about ${roughly(waitMs, (count) => `${count} seconds`, minutes)}.`}`,
    paused: ({ ahead }) => `The line stands still for a moment. ${peopleAhead(ahead)}. You keep your place.`,
    called: () => 'It is your turn: you can buy now.',
    late: () => 'Your turn has passed. Press the button to get a new place at the end of the line.',
    'sold-out': ({ ahead, unitsUnpaid, nextUnitsAt }) =>
      nextUnitsAt
        ? `Everything is taken for now. More at ${formatTime(nextUnitsAt, 'en')}: the line then continues by itself. ${peopleAhead(ahead)}.`
        : `Everything is taken, but ${units(unitsUnpaid)} ${unitsUnpaid === 1 ? 'is' : 'are'} not paid yet. If units come back, we call the people who stayed. ${peopleAhead(ahead)}.`,
    over: () => 'Nothing is left, and nothing will come back. You need not wait.',
  },
  odds: {
    likely: 'You will likely get one.',
    possible: 'It is possible that you get one.',
    unlikely: 'It is unlikely that you get one.',
  },
};
