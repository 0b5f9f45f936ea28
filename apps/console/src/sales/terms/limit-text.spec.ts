import { expect, it } from '@jest/globals';
import { limitText } from './limit-text.js';

const texts = {
  noLimit: 'none',
  byProduct: 'varies',
  inTotal: (limit: number) => `${limit} in total`,
  perProduct: (limit: number) => `${limit} per product`,
  perVariant: (limit: number) => `${limit} per variant`,
};
const shoe = { product: 'Shoe' };

it.each<[string, number | null, Parameters<typeof limitText>[0]['items']]>([
  ['none', null, [shoe, {}]],
  ['1 per product', null, [{ ...shoe, productLimit: 1 }, { perAccount: 1 }]],
  ['3 in total · 2 per product · 1 per variant', 3, [{ ...shoe, productLimit: 2, perAccount: 1 }]],
  ['varies', null, [{ ...shoe, productLimit: 1 }, {}]],
])('the summary of a sale names all its limits: %s', (text, perAccount, items) => {
  expect(limitText({ limits: { perAccount }, items }, texts)).toBe(text);
});
