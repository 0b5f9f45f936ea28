import { describe, expect, it } from '@jest/globals';
import { optionsOf, productName, productsOf, variantsWith, type SaleItem } from './index.js';

const item = (id: string): SaleItem => ({ id, title: id }) as SaleItem;
const shoe = (colour: string, size: string): SaleItem => ({
  ...item(`${colour} ${size}`),
  product: 'Runner',
  options: [
    { name: 'Colour', value: colour },
    { name: 'Size', value: size },
  ],
});
const idsOf = (items: SaleItem[]): string[] => items.map(({ id }) => id);

describe('the products of a sale', () => {
  const shoes = [shoe('red', '41'), shoe('red', '40'), shoe('blue', '41')];

  it('variants are one product wherever they stand, and an item is never a variant by its title', () => {
    const products = productsOf([shoe('red', '40'), item('Runner'), shoe('red', '41'), item('mug')]);
    expect(products.map(idsOf)).toEqual([['red 40', 'red 41'], ['Runner'], ['mug']]);
    expect(products.map(([first]) => productName(first))).toEqual(['Runner', 'Runner', 'mug']);
  });

  it("options keep the merchant's order", () => {
    expect([...optionsOf(shoes)].map(([name, values]) => [name, ...values])).toEqual([
      ['Colour', 'red', 'blue'],
      ['Size', '41', '40'],
    ]);
  });

  it.each([
    [{ Size: '41' }, ['red 41', 'blue 41']],
    [{ Size: '41', Colour: 'blue' }, ['blue 41']],
    [{ Size: '40', Colour: 'blue' }, []],
  ])('the selection %j leaves %j', (values, ids) => {
    expect(idsOf(variantsWith(shoes, new Map(Object.entries(values))))).toEqual(ids);
  });
});
