import type { SaleItem } from '@floodgate/client';
import { describe, expect, it } from '@jest/globals';
import { discountOf, isOneProduct, pictured, swatchOptionOf } from './products.js';

const pounds = (amount: number) => ({ amount, currency: 'GBP' });
const item = (id: string, more: Partial<SaleItem> = {}): SaleItem => ({
  id,
  skuId: id,
  title: id,
  imageUrl: null,
  kind: 'goods',
  price: pounds(100),
  listPrice: null,
  quota: 1,
  perAccount: null,
  remaining: 1,
  soldOut: false,
  ...more,
});
const shoe = (size: string, colour: string, imageUrl: string | null = null): SaleItem =>
  item(`${colour} ${size}`, {
    product: 'Runner',
    imageUrl,
    options: [
      { name: 'Size', value: size },
      { name: 'Colour', value: colour },
    ],
  });

describe('the products of a sale', () => {
  it.each([
    [[item('mug')], true],
    [[shoe('40', 'red'), shoe('41', 'red')], true],
    [[item('mug'), item('star')], false],
    [[shoe('40', 'red'), item('mug')], false],
  ])('only a sale of one product is a product page: %#', (items, isPage) => expect(isOneProduct(items)).toBe(isPage));

  it('a variant without pictures shows those of its colour, not those of its size', () => {
    const variants = [shoe('40', 'red', '/red'), shoe('40', 'blue'), shoe('41', 'blue', '/blue'), shoe('42', 'red')];
    const values = new Map(Object.entries({ Size: '40', Colour: 'blue' }));
    expect(pictured(variants, values)?.imageUrl).toBe('/blue');
  });

  it.each([
    ['each colour has a photo', ['/red', '/red', '/blue', null], 'Colour'],
    ['each variant has a photo', ['/a', '/b', '/c', '/d'], 'Colour'],
    ['the colours share a photo', ['/all', '/all', '/all', '/all'], undefined],
    ['a colour has no photo', ['/red', '/red', null, null], undefined],
    ['only the sizes differ, which must never be picked beforehand', ['/40', '/41', '/40', '/41'], undefined],
  ])('colours are swatches only with photos of their own: %s', (_, photos, option) => {
    const variants = photos.map((photo, at) => shoe(at % 2 ? '41' : '40', at < 2 ? 'red' : 'blue', photo));
    expect(swatchOptionOf(variants)).toBe(option);
  });

  it.each([
    [1, 1_000, 99],
    [7_100, 10_000, 29],
    [0, 500, 100],
    [600, 500, 0],
    [0, 0, 0],
  ])('the discount is never more than the truth: %d instead of %d', (price, listPrice, percent) =>
    expect(discountOf({ price: pounds(price), listPrice: pounds(listPrice) })).toBe(percent),
  );
});
