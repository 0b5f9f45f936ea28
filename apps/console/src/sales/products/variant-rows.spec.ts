import { describe, expect, it } from '@jest/globals';
import { check } from '../../spreadsheet/products/check.js';
import { itemsFrom, noAssortment, rowsOf, rowsOfItems, type SaleItem } from '../editor/assortment.js';
import { splitValues, withOptionNames, withoutOption, withoutValue, withProduct } from './variant-rows.js';
import { withText, withValues, type Variants } from './variant-rows.js';

const checked = (variants: Variants) =>
  check(rowsOf({ ...noAssortment, rows: withProduct([], 1, variants) }), { currency: 'EUR', mark: null, quota: null });
const items = (variants: Variants, present: SaleItem[] = []) =>
  itemsFrom([...checked(variants).products.values()], { kind: 'goods' }, present);

const values = { title: 'Trail Runner', price: '89', quota: '5', imageUrl: '/pictures/a.jpg /pictures/b.jpg' };
const shoe = withOptionNames([{ number: 0, values }], ['Size', 'Colour']);
const stocked = (variants: Variants): Variants => variants.map((row) => withText(row, 'quota', '2'));
const four = stocked(withValues(withValues(shoe, 0, ['41', '42', '41'])!, 1, ['Red', 'Blue', 'red'])!);

describe('a typed product', () => {
  it('has a variant for each combination, with its pictures and a SKU made from its name', () => {
    expect(items(four).map(({ skuId }) => skuId)).toEqual(
      ['41-red', '42-red', '41-blue', '42-blue'].map((end) => `trail-runner-${end}`),
    );
    expect(items(four)[3]).toMatchObject({
      product: 'Trail Runner',
      imageUrl: '/pictures/a.jpg',
      moreImageUrls: ['/pictures/b.jpg'],
      options: [
        { name: 'Size', value: '42' },
        { name: 'Colour', value: 'Blue' },
      ],
    });
  });

  it('does not guess the units of a new variant', () => {
    expect(checked(withValues(shoe, 0, ['41', '42'])!).errors).toMatchObject([{ field: 'quota', kind: 'missing' }]);
  });

  it('is an error without a name, and is not left out', () => {
    expect(checked([{ number: 0, values: { price: '5', quota: '1' } }]).errors).toMatchObject([{ field: 'title' }]);
  });

  it('loses only the variants of a removed value or option', () => {
    const titles = (variants: Variants) => items(variants).map(({ title }) => title);
    expect(titles(withoutValue(four, 0, '41'))).toEqual(['Trail Runner (42, Red)', 'Trail Runner (42, Blue)']);
    expect(items(withoutOption(four, 0)).map(({ options }) => options)).toEqual(
      ['Red', 'Blue'].map((value) => [{ name: 'Colour', value }]),
    );
  });

  it('gets no more than 250 variants', () => {
    const many = Array.from({ length: 124 }, (_, at) => `c${at}`);
    expect(withValues(four, 1, many.slice(1))).toHaveLength(250);
    expect(withValues(four, 1, many)).toBeNull();
  });

  it('has one value for Red and red, also if a table has both', () => {
    const rows = four.map((row, at) => (at === 1 ? withText(row, 'option2', 'red') : row));
    expect(items(rows)).toEqual(items(four));
  });

  it('may have half sizes', () => {
    expect(splitValues('41,42, 42,5，43.5,50,')).toEqual(['41', '42', '42,5', '43.5', '50']);
  });

  it.each([
    ['4,5,6', '4 5 6'],
    ['3,4,5', '3 4 5'],
    ['7,6,5', '7 6 5'],
    ['4,5, 5, 5,5', '4,5 5 5,5'],
    ['4,4,5,5,5,5,6', '4 4,5 5 5,5 6'],
    ['41,41,5,42', '41 41,5 42'],
  ])('reads %s as the sizes %s', (typed, sizes) => {
    expect(splitValues(typed)).toEqual(sizes.split(' '));
  });
});

describe('a saved variant', () => {
  const saved: SaleItem = {
    id: 'x-1',
    skuId: 'R42',
    title: 'The big one',
    kind: 'goods',
    quota: 5,
    product: 'Runner',
    options: [{ name: 'Size', value: '42' }],
    price: { amount: 500, currency: 'EUR' },
    imageUrl: '/a.jpg',
    moreImageUrls: ['https://e.example/b,c.jpg', '/d.jpg'],
  };
  const rows = rowsOfItems([saved]);

  it('keeps its own title and all its pictures', () => {
    const { id: _id, ...item } = saved;
    expect(items(stocked(rows), [saved])).toMatchObject([{ ...item, quota: 2 }]);
  });

  it.each<Partial<SaleItem>>([{ perAccount: 1 }, { productLimit: 2 }, { perAccount: 1, productLimit: 2 }])(
    'keeps the meaning of its limits %j, as an item without variants does',
    (limits) => {
      const { product: _product, options: _options, ...plain } = saved;
      for (const item of [saved, plain].map((one) => ({ ...one, ...limits }))) {
        const [sent] = items(rowsOfItems([item]), [item]);
        expect([sent!.perAccount ?? null, sent!.productLimit]).toEqual([
          limits.perAccount ?? null,
          limits.productLimit,
        ]);
      }
    },
  );

  it('can lose the limit of its product', () => {
    expect(items(rows, [{ ...saved, productLimit: 2 }])).toMatchObject([{ productLimit: null }]);
  });

  it('can lose its options and pictures', () => {
    const plain = withoutOption(rows, 0).map((row) => withText(row, 'imageUrl', ''));
    expect(items(plain, [saved])).toMatchObject([
      { skuId: 'R42', title: 'Runner', product: null, options: null, imageUrl: null, moreImageUrls: null },
    ]);
  });
});
