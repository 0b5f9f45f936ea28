import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { currencyDecimals as contractDecimals, endCauses, problems } from '@floodgate/contracts';
import { createClient } from '../client.js';
import type { Refusal } from '../http/refusal.js';
import { orderTexts } from '../order/order-texts.js';
import { reservationTexts } from '../order/reservation-texts.js';
import { openSale } from '../session/sale-session.js';
import { refusalText } from './built-in.js';
import { saleText } from './sale-text.js';
import { currencyDecimals, formatCountdown, formatDuration, formatMoney } from './format.js';
import { browserLanguage, type Language } from './language.js';
import { stateText } from './state-texts.js';

const languages: Language[] = ['en', 'zh-CN'];
const refusal = (code: string, members: object = {}): Refusal =>
  ({ ok: false, code, detail: '', status: 400, ...members }) as Refusal;

describe.each(languages)('in %s', (language) => {
  const total = { amount: 1_250, currency: 'GBP' };
  const members = {
    limit: 3,
    scope: 'item',
    remaining: 2,
    mayReturn: true,
    retryAfterMs: 4_200,
    total,
    maxTotal: total,
  };

  it.each([...Object.keys(problems), 'NO_ANSWER', 'UNEXPECTED_ANSWER'])('%s has a text for buyers', (code) => {
    const text = refusalText(refusal(code, members), language).replaceAll('£12.50', '12');
    expect(text).toMatch(language === 'en' ? /^[A-Z][\x20-\x7e]+[.]$/ : /^[\p{Script=Han}\d ，。；]+。$/u);
    expect(text).not.toMatch(/undefined|NaN/);
  });

  it('being offline, a slow shop and a failed connection each have their own text', () => {
    const said = ['offline', 'slow', 'unreachable'].map((silence) =>
      refusalText(refusal('NO_ANSWER', { silence }), language),
    );
    expect(new Set(said).size).toBe(3);
  });

  it('every cause for which an order can end has its own text', () => {
    const said = { ...reservationTexts(language).reasons, ...orderTexts(language).causes };
    expect(endCauses.filter((cause) => !(cause in said))).toEqual([]);
  });

  it('an unknown code, from a newer gateway, gets the general text', () => {
    expect(refusalText(refusal('NEW_CODE'), language)).toBe(refusalText(refusal('INTERNAL'), language));
  });
});

it('the texts contain the numbers of the refusal', () => {
  expect(refusalText(refusal('LIMIT_REACHED', { limit: 3, scope: 'sale' }), 'en')).toContain(
    'Limit 3 per account in this sale',
  );
  expect(refusalText(refusal('SOLD_OUT', { remaining: 1, mayReturn: false }), 'en')).toBe('Only 1 left.');
  expect(refusalText(refusal('RATE_LIMITED', { retryAfterMs: 4_200 }), 'en')).toContain('5 seconds');
});

afterEach(() => void jest.useRealTimers());

it('a sold-out item of which the sale releases more says when, in the time zone of the buyer', () => {
  const noon = new Date(2030, 0, 1, 12);
  jest.useFakeTimers({ now: new Date(2030, 0, 1, 11) });
  const soldOut = refusal('SOLD_OUT', { remaining: 0, mayReturn: true, nextUnitsAt: noon.toISOString() });
  expect(refusalText(soldOut, 'en')).toBe('Sold out for now. More at 12:00.');
  expect(refusalText(soldOut, 'zh-CN')).toBe('本轮已抢完，12:00 再次开抢。');
  jest.setSystemTime(noon);
  expect(refusalText(soldOut, 'en')).toBe('Sold out for now. More are on their way.');
  expect(refusalText(soldOut, 'zh-CN')).toBe('本轮已抢完，正在补货，马上开抢。');
});

it('before the opening, a buyer with a place reads that the sale is not open', () => {
  const counts = { number: 1, ahead: 0, joined: 1, unitsLeft: 1, unitsUnpaid: 0 };
  const place = { ...counts, state: 'waiting', nextUnitsAt: null, odds: null } as const;
  const { view } = openSale(createClient(), 'S1');
  expect(saleText({ ...view, phase: 'upcoming', place }, 'en')).toBe(
    "The sale hasn't opened yet. Nobody is ahead of you. 1 item left.",
  );
});

it('a released order says why', () => {
  expect(stateText({ state: 'RELEASED', reason: 'payment-timeout' }, 'en')).toContain('time to pay');
  expect(stateText({ state: 'PAID', reason: null }, 'zh-CN')).toContain('付款成功');
});

it.each(languages)('an order whose money goes back says when it arrives, in %s', (language) => {
  const amount = { amount: 1_000, currency: 'EUR' };
  const made = { amount, madeAt: '2026-12-22T12:00:00.000Z', arrivesBy: '2027-01-05T12:00:00.000Z' };
  const released = { state: 'RELEASED', reason: 'cancelled-by-buyer' } as const;
  expect(stateText({ ...released, refund: made }, language)).toMatch(/€10\.00.*22.*5/);
  expect(stateText({ ...released, refund: { amount, madeAt: null, arrivesBy: null } }, language)).toContain('€10.00');
});

it('every currency has the same number of decimals as in the contracts', () => {
  expect([...contractDecimals.keys()].map((code) => [code, currencyDecimals(code)])).toEqual([...contractDecimals]);
});

it.each([
  [1_999, 'EUR', 'en', '€19.99'],
  [1_999, 'JPY', 'en', '¥1,999'],
  [1_999, 'KWD', 'en', 'KWD 1.999'],
  [199_000, 'HUF', 'en', 'HUF 1,990.00'],
  [1_999, 'CNY', 'zh-CN', '¥19.99'],
] as const)('%d %s in %s is %s', (amount, currency, language, text) => {
  expect(formatMoney({ amount, currency }, language).replaceAll(/\s/g, ' ')).toBe(text);
});

it.each(languages)('prices in common currencies are written as Intl does, in %s', (language) => {
  for (const currency of ['CNY', 'EUR', 'GBP', 'JPY', 'USD'])
    for (const amount of [0, 5, 1_999, 99_999, 100_000, 123_456_789]) {
      const value = amount / 10 ** currencyDecimals(currency);
      const expected = new Intl.NumberFormat(language, { style: 'currency', currency }).format(value);
      expect(formatMoney({ amount, currency }, language)).toBe(expected);
    }
});

it.each([
  [0, '0:00'],
  [1, '0:01'],
  [61_000, '1:01'],
  [3_600_000, '1:00:00'],
  [90_061_000, '1 day 1:01:01'],
  [172_800_000, '2 days 0:00:00'],
])('%d ms are %s', (ms, text) => {
  expect(formatDuration(ms, 'en')).toBe(text);
});

it("the browser's first known language is used", () => {
  expect([['fr', 'zh-TW', 'en'], ['de-DE', 'en-GB'], ['fr'], []].map((wanted) => browserLanguage(wanted))).toEqual([
    'zh-CN',
    'en',
    'en',
    'en',
  ]);
});

it('says that the buyer keeps an order of which only a part was refunded', () => {
  const refund = { amount: { amount: 250, currency: 'GBP' }, madeAt: null, arrivesBy: null };
  const text = (isPart: boolean) => stateText({ state: 'PAID', reason: null, refund: { ...refund, isPart } }, 'en');
  expect([text(true), text(false)]).toEqual([
    'Order partially refunded. Your refund of £2.50 is being processed.',
    'Your refund of £2.50 is being processed.',
  ]);
});

it.each([
  [895_000, '14:55', '14分55秒'],
  [3_845_000, '1:04:05', '1小时04分05秒'],
  [90_000_000, '1 day 1:00:00', '1 天 1小时00分00秒'],
])('a countdown of %i ms cannot be read as a time of day in Chinese', (ms, english, chinese) => {
  expect([formatCountdown(ms, 'en'), formatCountdown(ms, 'zh-CN')]).toEqual([english, chinese]);
});
