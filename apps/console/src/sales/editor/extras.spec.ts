import { expect, it } from '@jest/globals';
import { check } from '../../spreadsheet/products/check.js';
import { sampleWorkbook } from '../../spreadsheet/samples/read-sample.js';
import { itemsFrom, noAssortment, rowsOf, rowsOfItems, withEdit, type SaleItem } from './assortment.js';
import { importWorkbook } from './import-harness.js';

function imported(heading: string, ...marks: string[]) {
  const rows = ['R-42,Runner,42,89.00,5', 'S-M,Socks,M,9.00,20', 'S-L,Socks,L,9.00,20', 'CAP,Cap,,19.00,8'];
  const lines = [`SKU,Title,Size,Price,Quantity,${heading}`, ...rows.map((row, at) => `${row},${marks[at] ?? ''}`)];
  const { items, errors, meanings } = importWorkbook(sampleWorkbook(lines.join('\n')));
  return { extras: items.filter(({ extra }) => extra).map(({ skuId }) => skuId), errors, meaning: meanings[heading] };
}

it.each([
  ['Extra', ['no', 'yes', 'yes', 'TRUE']],
  ['Add-on', ['', '', 'x', '1']],
  ['搭配商品', ['否', '是', '', '是']],
])('the column %s with %j marks every variant of the extras', (heading, marks) => {
  expect(imported(heading, ...marks)).toEqual({ extras: ['S-M', 'S-L', 'CAP'], errors: [], meaning: 'extra' });
});

it('names variants that disagree, and a cell that is neither yes nor no', () => {
  expect(imported('Extra', '', 'yes', 'no', 'maybe').errors).toEqual(['4 extra other-extra', '5 extra no-flag']);
});

it('does not take a column of notes for the mark', () => {
  expect(imported('Extra', 'Gift box', 'Wool')).toEqual({ extras: [], errors: [], meaning: 'unused' });
});

it('an edit keeps the mark of a saved item until the merchant removes it', () => {
  const price = { amount: 900, currency: 'EUR' };
  const saved = [{ id: '1', skuId: 'S', title: 'Socks', kind: 'goods', price, quota: 5, extra: true }] as SaleItem[];
  const opened = { ...noAssortment, rows: rowsOfItems(saved), rules: { ...noAssortment.rules, currency: 'EUR' } };
  const sent = [opened, withEdit(opened, 1, 'extra', '')].map((one) => {
    const { products } = check(rowsOf(one), one.rules);
    return itemsFrom([...products.values()], { kind: 'goods' }, saved)[0]!.extra;
  });
  expect(sent).toEqual([true, null]);
});
