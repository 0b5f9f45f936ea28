import { describe, expect, it } from '@jest/globals';
import { currenciesIn, possibleCurrencies } from './currency.js';
import { markOf, readNumber } from './number-text.js';

describe('a price that people write', () => {
  it.each([
    ['2.499,00 €', 249_900],
    ['¥2,499', 249_900],
    ['￥2499.00', 249_900],
    ["1'299.50", 129_950],
    ['1’299.50 CHF', 129_950],
    ['0,99', 99],
    ['0.99', 99],
    ['49', 4_900],
    ['49,9', 4_990],
    ['49,-', 4_900],
    ['CHF 49.–', 4_900],
    ['€ 1 299,50', 129_950],
    ['1\u202F299,50\u00A0€', 129_950],
    ['EUR 12', 1_200],
    ['12 元', 1_200],
    ['US$12.50', 1_250],
    ['1,234,567.89', 123_456_789],
    ['1.234.567', 123_456_700],
    ['1,00,000', 10_000_000],
    ['4.990', 499],
  ])('%s', (text, value) => {
    // `4.990` can also mean 4990: only a file with other prices decides that.
    expect(readNumber(text, 2, text === '4.990' ? '.' : null)).toEqual({ value });
  });

  it.each(['free', '-5', '1.2.3', '12 €/kg', '5-7', '', '1.23.456', '=A1*2'])('is not %s', (text) => {
    expect(readNumber(text, 2, null)).toBe('no-number');
  });

  it('can mean two things, unless the decimal mark is known', () => {
    for (const text of ['1.000', '1,000', '12.990 €']) expect(readNumber(text, 2, null)).toBe('ambiguous');
    expect(readNumber('1.000', 2, ',')).toEqual({ value: 100_000 });
    expect(readNumber('1.000', 2, '.')).toEqual({ value: 100 });
    // A yen has no decimals, but people may write them.
    expect(readNumber('1.200', 0, null)).toEqual({ value: 1_200 });
  });

  it('says if it has more decimals than its currency', () => {
    expect([readNumber('9,995', 2, null), readNumber('9,995', 2, '.')]).toEqual(['ambiguous', { value: 999_500 }]);
    for (const cell of ['0,995', 0.995]) expect(readNumber(cell, 2, null)).toEqual({ value: 100, isRounded: true });
    expect(readNumber(25_000.004, 2, null)).toEqual({ value: 2_500_000, isRounded: true });
  });

  it('can come as a number, which has no separators', () => {
    expect([readNumber(1000, 2, null), readNumber(0.1 + 0.2, 2, null)]).toEqual([{ value: 100_000 }, { value: 30 }]);
    expect(readNumber(-1, 2, null)).toBe('no-number');
  });

  it('shows the decimal mark of its file', () => {
    expect([markOf('0,99', 2), markOf('2.499,00 €', 2), markOf('¥2,499', 2)]).toEqual([',', ',', '.']);
    expect([markOf('1.000', 2), markOf('49', 2), markOf(4.9, 2)]).toEqual([null, null, null]);
  });
});

describe('a currency', () => {
  it('is found by its sign, its code or its name', () => {
    const texts = ['49 €', 'Preis (EUR)', '¥5', 'RMB 5', '5 円', 'A$5', '$5', '5 zł', '49', 'ABC'];
    expect(texts.map((text) => currenciesIn(text)[0])).toEqual([
      ...['EUR', 'EUR', 'CNY', 'CNY', 'JPY', 'AUD', 'USD', 'PLN', undefined, undefined],
    ]);
  });

  it('of a list is one that all its prices can mean', () => {
    expect(possibleCurrencies(['¥1', '2 円', 4])).toEqual(['JPY']);
    expect(possibleCurrencies(['¥1', '¥2'])).toEqual(['CNY', 'JPY']);
    expect(possibleCurrencies(['1 €', '2 €', '£3'])).toEqual(['EUR', 'GBP']);
    expect(possibleCurrencies(['1', 2])).toEqual([]);
  });
});
