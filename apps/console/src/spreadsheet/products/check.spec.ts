import type { Cell } from '@floodgate/contracts/tables';
import { describe, expect, it } from '@jest/globals';
import { check } from './check.js';
import type { Field } from './product-columns.js';
import type { ProductRow } from './product-rows.js';
import type { Rules } from './read-numbers.js';

const rules: Rules = { currency: 'EUR', mark: null, quota: null };
const fields = ['skuId', 'title', 'price', 'listPrice', 'quota', 'perAccount'];
const rowsOf = (...rows: Cell[][]): ProductRow[] =>
  rows.map((cells, at) => ({
    number: at + 2,
    values: Object.fromEntries(fields.map((field, column) => [field, cells[column] ?? ''])),
  }));
const errorsIn = (rows: ProductRow[], change: Partial<Rules> = {}) =>
  check(rows, { ...rules, ...change }).errors.map(({ row, field, kind }) => `${row} ${field} ${kind}`);

describe('the limit in a list of products', () => {
  const sizes = (...limits: { perAccount?: string; variantLimit?: string }[]): ProductRow[] =>
    limits.map((limit, at) => ({
      number: at + 2,
      values: { skuId: `R-${41 + at}`, title: 'Runner', option1: String(41 + at), price: '99', quota: '5', ...limit },
    }));

  it('counts all variants of a product together, also if only one row states it', () => {
    const { products } = check(sizes({}, { perAccount: '2' }, { variantLimit: '1' }), rules);
    expect([...products.values()]).toMatchObject(
      [null, null, 1].map((perAccount) => ({ perAccount, productLimit: 2 })),
    );
  });

  it('must not differ between the variants', () => {
    expect(errorsIn(sizes({ perAccount: '1' }, { perAccount: '2' }))).toEqual(['3 perAccount other-limit']);
  });
});

describe('the check of an assortment', () => {
  it('makes an item of each row', () => {
    const { products, errors } = check(rowsOf(['00010001', 'Kettle', '0,99 €', '1,24', '12 Stück', '']), rules);
    expect([errors, products.get(2)]).toEqual([
      [],
      {
        skuId: '00010001',
        title: 'Kettle',
        quota: 12,
        perAccount: null,
        imageUrl: null,
        price: { amount: 99, currency: 'EUR' },
        listPrice: { amount: 124, currency: 'EUR' },
      },
    ]);
  });

  it('names the cell of each error', () => {
    const rows = rowsOf(
      ['a', 'One', '5,00', '', 1],
      ['a', 'Two', '5,00', '', 1],
      ['', 'Three', 'soon', '', 1],
      ['d', '', '5 USD', '', 'many'],
      ['4.00638E+12', 'Five', 0.995, '', 1, 1.5],
      ['f', '#REF!', 5, 4, 1],
    );
    expect(errorsIn(rows)).toEqual([
      '3 skuId repeated',
      ...['4 price no-number', '4 skuId missing'],
      ...['5 price other-currency', '5 quota no-number', '5 title missing'],
      ...['6 price asked', '6 perAccount no-number', '6 skuId changed'],
      ...['7 listPrice below-price', '7 title error'],
    ]);
    expect(check(rows, rules).errors[0]).toMatchObject({ detail: 2 });
  });

  it('asks what 1.000 means only if no other number shows it', () => {
    const one = ['a', 'One', '1.000', '', 1];
    expect(errorsIn(rowsOf(one))).toEqual(['2 price asked']);
    const amount = (rows: ProductRow[], change = {}) =>
      check(rows, { ...rules, ...change }).products.get(2)?.price.amount;
    expect([amount(rowsOf(one), { mark: ',' }), amount(rowsOf(one), { mark: '.' })]).toEqual([100_000, 100]);
    expect(amount(rowsOf(one, ['b', 'Two', '49,90', '', 1]))).toBe(100_000);
    expect(amount(rowsOf(one, ['b', 'Two', '49.90', '', 1]))).toBe(100);
    const mixed = rowsOf(one, ['b', 'Two', '49.90', '', 1], ['c', 'Three', '4,99', '', 1]);
    expect(errorsIn(mixed)).toEqual(['2 price asked']);
  });

  it('leaves out headings, sums and notes, and says which', () => {
    const rows = rowsOf(
      ['Kitchen'],
      ['a', 'Kettle', 5, '', 1],
      ['', '', 5, '', 1],
      ['Summe', '', 5, '', 1],
      ['---', '---', '---'],
    );
    const { leftOut, products, errors } = check(rows, rules);
    expect([leftOut, products.size, errors]).toEqual([[2, 4, 5, 6], 1, []]);
  });

  it('takes titles as SKUs, and one number of units for all, if no column has them', () => {
    const { products } = check(rowsOf(['', 'Kettle', 5], ['', 'Cup', 5]), { ...rules, quota: 7 });
    expect([...products.values()]).toMatchObject([
      { skuId: 'Kettle', quota: 7 },
      { skuId: 'Cup', quota: 7 },
    ]);
    expect(errorsIn(rowsOf(['', 'Kettle', 5]))).toEqual(['2 quota missing']);
  });

  it('warns about a picture that browsers do not show, but accepts the product', () => {
    const values: Partial<Record<Field, Cell>> = {
      skuId: 'a',
      title: 'b',
      price: 1,
      quota: 1,
      imageUrl: 'http://x.example/a.jpg',
    };
    const { products, errors } = check([{ number: 2, values }], rules);
    expect([products.size, errors]).toEqual([1, [{ row: 2, field: 'imageUrl', kind: 'no-picture' }]]);
  });

  it('has no products without a currency, and says if there are too many', () => {
    expect(check(rowsOf(['a', 'One', 5, '', 1]), { ...rules, currency: null }).products.size).toBe(0);
    const many = rowsOf(...Array.from({ length: 5_001 }, (_, at): Cell[] => [`s${at}`, 'x', 1, '', 1]));
    expect([check(many, rules).isTooLong, check(many.slice(1), rules).isTooLong]).toEqual([true, false]);
  });
});
