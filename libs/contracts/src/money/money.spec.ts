import { describe, expect, it } from '@jest/globals';
import { currencyDecimals, minorUnits, moneyText } from './money.js';

describe('the table of currencies', () => {
  it('has every currency of ISO 4217 that has a smaller unit, once', () => {
    const counts = Map.groupBy(currencyDecimals.values(), (decimals) => decimals);
    expect([...counts].map(([decimals, all]) => [decimals, all.length])).toEqual([
      [0, 17],
      [2, 139],
      [3, 7],
      [4, 2],
    ]);
  });

  it.each(['AFN', 'ALL', 'COP', 'HUF', 'IDR', 'IRR', 'KPW', 'LAK', 'LBP', 'MGA', 'MMK', 'PKR', 'SOS', 'SYP', 'YER'])(
    'has two decimals for %s, which shops seldom write',
    (code) => {
      expect(currencyDecimals.get(code)).toBe(2);
    },
  );

  it.each(['XAU', 'XTS', 'XXX', 'HRK', 'BGN', 'ZZZ', 'eur', ''])('does not have %p', (code) => {
    expect(currencyDecimals.has(code)).toBe(false);
  });
});

describe('an amount as text', () => {
  it.each([
    [199_000, 'HUF', '1990.00 HUF'],
    [199_000, 'IDR', '1990.00 IDR'],
    [199_000, 'IQD', '199.000 IQD'],
    [199_000, 'ISK', '199000 ISK'],
    [199_000, 'UGX', '199000 UGX'],
    [12_345, 'CLF', '1.2345 CLF'],
    [1_234, 'KWD', '1.234 KWD'],
    [5, 'GBP', '0.05 GBP'],
    [0, 'EUR', '0.00 EUR'],
    [0, 'JPY', '0 JPY'],
    [-5, 'EUR', '-0.05 EUR'],
    [-1_234, 'JPY', '-1234 JPY'],
    [Number.MAX_SAFE_INTEGER, 'EUR', '90071992547409.91 EUR'],
    [100, 'HRK', '1.00 HRK'],
  ])('%d %s is %s', (amount, currency, text) => {
    expect(moneyText({ amount, currency })).toBe(text);
  });
});

it.each([
  ['12.5', 'GBP', 1_250],
  ['12', 'GBP', 1_200],
  ['1.234', 'KWD', 1_234],
  ['1999', 'JPY', 1_999],
  ['19.9', 'JPY', null],
  ['1.005', 'GBP', null],
  ['1,50', 'GBP', null],
  ['-1', 'GBP', null],
  ['', 'GBP', null],
])('%j %s is %j in minor units', (text, currency, amount) => {
  expect(minorUnits(text, currency)).toBe(amount);
});
