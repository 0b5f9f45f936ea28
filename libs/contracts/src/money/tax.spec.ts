import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { addTax, taxedLines, taxOf, type RatedOrder, type TaxedOrder, type TaxRow } from './tax.js';

const line = (itemId: string, price: number, rate: number | null, quantity = 1) => ({ itemId, price, rate, quantity });
const shoe = line('shoe', 11_900, 19);
const novel = line('book', 1_070, 7, 2);
const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
const priceOf = (lines: TaxedOrder['lines']): number => sum(lines.map(({ price, quantity }) => price * quantity));
const orderOf = (lines: TaxedOrder['lines'], more: Partial<TaxedOrder> = {}): TaxedOrder => ({
  lines,
  taken: priceOf(lines),
  surplus: 0,
  refunds: [],
  ...more,
});
const plain = (amount: number) => ({ amount, lines: [] });
const named = (amount: number, itemId: string) => ({ amount, lines: [{ itemId, quantity: 1 }] });
/** Rate, net, tax and gross of each row. */
const shown = (rows: readonly TaxRow[], part: 'charged' | 'refunded' | 'kept'): string =>
  rows
    .map((row) => `${row.country ?? ''}${row.rate}: ${row[part].net} + ${row[part].tax} = ${row[part].gross}`)
    .join(', ');

describe('the tax of an order', () => {
  it.each<[string, TaxedOrder, string]>([
    [
      'has a row for each rate, the highest first',
      orderOf([novel, shoe]),
      '19: 10000 + 1900 = 11900, 7: 2000 + 140 = 2140',
    ],
    ['is rounded once for a rate, not for each line', orderOf([line('a', 3, 19), line('b', 3, 19)]), '19: 5 + 1 = 6'],
    ['is rounded half up', orderOf([line('a', 3, 20)]), '20: 2 + 1 = 3'],
    ['is exact for a rate with decimals', orderOf([line('a', 10_770, 7.7)]), '7.7: 10000 + 770 = 10770'],
    ['tells a rate of 0 from none', orderOf([line('a', 5, null), line('b', 7, 0)]), '0: 7 + 0 = 7, null: 5 + 0 = 5'],
    ['is absent without any rate', orderOf([line('a', 5, null)]), ''],
    ['shrinks with a discount', orderOf([novel, shoe], { taken: 7_020 }), '19: 5000 + 950 = 5950, 7: 1000 + 70 = 1070'],
    ['ignores what a shop took beyond the price', orderOf([shoe], { taken: 12_500 }), '19: 10000 + 1900 = 11900'],
  ])('%s', (_, order, charged) => {
    expect(shown(taxOf(order), 'charged')).toBe(charged);
  });

  it.each<[string, Partial<TaxedOrder>, string]>([
    ['an item lowers only its rate', { refunds: [named(1_070, 'book')] }, '19: 0 + 0 = 0, 7: 1000 + 70 = 1070'],
    ['a plain amount lowers all rates', { refunds: [plain(1_404)] }, '19: 1000 + 190 = 1190, 7: 200 + 14 = 214'],
    [
      'a plain amount spares a rate that is used up',
      { refunds: [named(11_900, 'shoe'), plain(107)] },
      '19: 10000 + 1900 = 11900, 7: 100 + 7 = 107',
    ],
    [
      'an item takes from other rates what its own no longer has',
      { refunds: [plain(1_404), named(11_900, 'shoe')] },
      '19: 10000 + 1900 = 11900, 7: 1312 + 92 = 1404',
    ],
    [
      'an item lowers its rate also while a surplus is kept',
      { taken: 14_540, surplus: 500, refunds: [named(1_070, 'book')] },
      '19: 0 + 0 = 0, 7: 1000 + 70 = 1070',
    ],
    [
      'a returned surplus lowers nothing',
      { taken: 14_540, surplus: 500, refunds: [plain(500), named(1_070, 'book')] },
      '19: 0 + 0 = 0, 7: 1000 + 70 = 1070',
    ],
  ])('after a refund: %s', (_, more, refunded) => {
    expect(shown(taxOf(orderOf([shoe, novel], more)), 'refunded')).toBe(refunded);
  });

  it('is added over orders without rounding again', () => {
    const [small] = taxOf(orderOf([line('a', 3, 20)]));
    const rows = addTax([{ ...small!, times: 3 }, ...taxOf(orderOf([novel])), small!]);
    expect(shown(rows, 'kept')).toBe('20: 8 + 4 = 12, 7: 2000 + 140 = 2140');
  });
});

describe('the rates of an order', () => {
  const item = (price: number, taxRate: number | null, kind = 'goods') => ({
    itemId: `${kind}-${taxRate}`,
    kind,
    price,
    taxRate,
    quantity: 1,
  });
  const countryTaxRates = [
    { country: 'AT', insteadOf: 19, taxRate: 20 },
    { country: 'FR', insteadOf: 19, taxRate: 20 },
  ];
  const shipping = { fee: { amount: 600, currency: 'EUR' }, freeFrom: null, countries: null, countryTaxRates };
  const fee = (taxRate: RatedOrder['charges'][number]['taxRate']) => [{ kind: 'shipping', amount: 600, taxRate }];
  const linesOf = (more: Partial<RatedOrder>) =>
    taxedLines({
      items: [item(1_000, 19), item(2_000, 7)],
      charges: fee('like-goods'),
      shipping,
      country: null,
      ...more,
    });
  const grossOf = (rows: readonly TaxRow[], part: 'charged' | 'refunded' = 'charged'): string =>
    rows.map((row) => `${row.country ?? ''}${row.rate}: ${row[part].gross}`).join(', ');

  it.each<[string, Partial<RatedOrder>, string]>([
    ['the fee follows the goods by their prices', {}, '19: 1200, 7: 2400'],
    ['or by their units if all are free', { items: [item(0, 19), { ...item(0, 7), quantity: 2 }] }, '19: 200, 7: 400'],
    ['but no voucher', { items: [item(1_000, 19), item(2_000, null, 'voucher')] }, '19: 1600, null: 2000'],
    ['also goods without a rate', { items: [item(1_000, 19), item(1_000, null)] }, '19: 1300, null: 1300'],
    ['a fixed rate of the fee stays', { charges: fee(19) }, '19: 1600, 7: 2000'],
    ['a country replaces only the rates that it names', { country: 'AT' }, '7: 2400, AT20: 1200'],
    ['also the fixed rate of the fee', { country: 'AT', charges: fee(19) }, '7: 2000, AT20: 1600'],
    ['but not that of a voucher', { country: 'AT', items: [item(1, 19), item(5, 19, 'voucher')] }, '19: 5, AT20: 601'],
    ['another country changes nothing', { country: 'DE' }, '19: 1200, 7: 2400'],
  ])('%s', (_, more, gross) => {
    expect(grossOf(taxOf(orderOf(linesOf(more))))).toBe(gross);
  });

  it('are all lowered by a refund of the fee that follows them', () => {
    const rows = taxOf(orderOf(linesOf({}), { refunds: [named(1_000, 'goods-19'), named(600, 'shipping')] }));
    expect(grossOf(rows, 'refunded')).toBe('19: 1200, 7: 400');
  });

  it('are added up for each country', () => {
    const rows = ['FR', 'AT', null, 'AT'].flatMap((country) => taxOf(orderOf(linesOf({ country }))));
    expect(grossOf(addTax(rows))).toBe('19: 1200, 7: 9600, AT20: 2400, FR20: 1200');
  });
});

const anyPrice = fc.oneof(fc.nat(9), fc.nat(100_000), fc.integer({ min: 0, max: 1e12 }));
const anyRate = fc.oneof(
  fc.constantFrom(null, 0, 7, 7.7, 19, 100),
  fc.nat(100_000).map((steps) => steps / 1_000),
);
const anyShare = fc.nat(1_000).map((share) => share / 1_000);

/** A basket that is paid with or without a discount, and refunds that together return at most what was paid. */
const anyOrder = fc
  .record({
    first: fc.tuple(anyPrice, fc.constantFrom(0, 7, 19), fc.integer({ min: 1, max: 100 })),
    others: fc.array(fc.tuple(anyPrice, anyRate, fc.integer({ min: 1, max: 100 })), { maxLength: 20 }),
    paidShare: fc.oneof(fc.constant(1), anyShare),
    wishes: fc.array(fc.oneof(anyShare, fc.uniqueArray(fc.nat(20), { minLength: 1 })), { maxLength: 8 }),
  })
  .map(({ first, others, paidShare, wishes }): TaxedOrder => {
    const lines = [first, ...others].map((one, at) => line(`item-${at}`, ...one));
    const taken = Math.floor(priceOf(lines) * paidShare);
    let left = taken;
    const refunds = wishes.map((request) => {
      const units = Array.isArray(request)
        ? lines.filter((_, at) => request.includes(at)).map((one) => ({ ...one, quantity: 1 }))
        : [];
      const amount = Math.min(left, Math.floor(Array.isArray(request) ? priceOf(units) * paidShare : left * request));
      left -= amount;
      return { amount, lines: units };
    });
    return { lines, taken, surplus: 0, refunds };
  });

function errorsOf(rows: readonly TaxRow[], before: readonly TaxRow[]): string[] {
  return rows.flatMap(({ rate, charged, refunded, kept }, at) => {
    const figures = [charged, refunded, kept];
    const names = ['net', 'tax', 'gross'] as const;
    const exactTax = (gross: number): number => (gross * (rate ?? 0)) / (100 + (rate ?? 0));
    const rules = {
      'net and tax add up': figures.every(({ net, tax, gross }) => net + tax === gross),
      'all are whole and not negative': figures
        .flatMap(Object.values)
        .every((one) => Number.isSafeInteger(one) && one >= 0),
      'refunded and kept add up': names.every((name) => refunded[name] + kept[name] === charged[name]),
      'a refund takes no earlier one back': names.every((name) => refunded[name] >= (before[at]?.refunded[name] ?? 0)),
      // `exactTax` is a float, so it has an error of its own.
      'the tax is the nearest cent': [charged, kept].every(
        ({ tax, gross }) => Math.abs(tax - exactTax(gross)) <= 0.5 + gross * 1e-15,
      ),
    };
    return Object.entries(rules).flatMap(([rule, holds]) => (holds ? [] : `${rate}: ${rule}`));
  });
}

it('promise: for any basket and any partial refunds, net and tax add up to the cent, and a complete refund leaves zero', async () => {
  const holds = fc.property(anyOrder, (order) => {
    const refunds = [...order.refunds, plain(order.taken - sum(order.refunds.map(({ amount }) => amount)))];
    let rows: TaxRow[] = [];
    for (let count = 0; count <= refunds.length; count++) {
      const before = rows;
      const made = refunds.slice(0, count);
      rows = taxOf({ ...order, refunds: made });
      expect({
        errors: errorsOf(rows, before),
        charged: sum(rows.map(({ charged }) => charged.gross)),
        refunded: sum(rows.map(({ refunded }) => refunded.gross)),
      }).toEqual({ errors: [], charged: order.taken, refunded: sum(made.map(({ amount }) => amount)) });
    }
    expect(sum(rows.map(({ kept }) => kept.net + kept.tax + kept.gross))).toBe(0);
  });
  await fc.assert(holds, { seed: 19, numRuns: 500 });
});
