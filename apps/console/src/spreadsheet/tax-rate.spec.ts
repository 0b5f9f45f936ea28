import { expect, it } from '@jest/globals';
import { check } from './products/check.js';
import { readTaxRate } from './tax-rate.js';

it('reads a tax rate as merchants write it, and refuses what could mean something else', () => {
  expect([19, '7,7', '8.875 %', '0', '0.25%', ' '].map(readTaxRate)).toEqual([19, 7.7, 8.875, 0, 0.25, null]);
  expect(new Set([0.19, '101', '-7', '7.7001', 'reduced'].map(readTaxRate))).toEqual(new Set(['no-rate']));
});

it('gives the rate for all products to those without their own', () => {
  const rows = ['', '0', 'x'].map((taxRate, at) => ({
    number: at + 1,
    values: { title: `Mug ${at}`, price: 5, quota: 1, taxRate },
  }));
  const { products, errors } = check(rows, { currency: 'EUR', mark: null, quota: null, taxRate: '19' });
  expect([...products.values()].map(({ taxRate }) => taxRate)).toEqual([19, 0]);
  expect(errors).toEqual([{ row: 3, field: 'taxRate', kind: 'no-rate' }]);
});
