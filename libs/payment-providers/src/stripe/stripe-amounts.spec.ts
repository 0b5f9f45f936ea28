import { describe, expect, it } from '@jest/globals';
import { fromStripe, stripeAmounts, toStripe } from './stripe-amounts.js';

describe('amounts at Stripe', () => {
  it.each([
    ['GBP', 199, 199],
    ['JPY', 500, 500],
    ['KRW', 1_000, 1_000],
    ['CLP', 990, 990],
    ['XOF', 655, 655],
    ['HUF', 50_000, 50_000],
    ['TWD', 80_000, 80_000],
    ['ISK', 700, 70_000],
    ['UGX', 4_000, 400_000],
    ['MGA', 400_000, 4_000],
    ['KWD', 1_250, 1_250],
    ['GBP', 0, 0],
  ])('%s: our amount %d is %d at Stripe, and is converted back correctly', (currency, ours, theirs) => {
    expect(toStripe({ amount: ours, currency })).toEqual({ amount: theirs, currency: currency.toLowerCase() });
    expect(fromStripe(theirs, currency.toLowerCase())).toEqual({ amount: ours, currency });
  });

  it.each([
    ['KWD', 1_255],
    ['BHD', 1],
    ['MGA', 150],
  ])('%s %d has no exact amount at Stripe', (currency, amount) => {
    expect(toStripe({ amount, currency })).toBeNull();
  });

  it.each([
    ['GBP', { min: 30, max: 99_999_999, step: 1 }],
    ['HUF', { min: 17_500, max: 99_999_999, step: 1 }],
    ['JPY', { min: 50, max: 99_999_999, step: 1 }],
    ['INR', { min: 50, max: 999_999_999, step: 1 }],
    ['IDR', { min: 1, max: 999_999_999_999, step: 1 }],
    ['ISK', { min: 1, max: 999_999, step: 1 }],
    ['KWD', { min: 10, max: 99_999_990, step: 10 }],
    ['MGA', { min: 100, max: 9_999_999_900, step: 100 }],
  ])('are limited in %s, in our units', (currency, range) => {
    expect(stripeAmounts(currency)).toEqual(range);
  });
});
