import { describe, expect, it } from '@jest/globals';
import { readingOf, withMeaning, withSheets } from '../../spreadsheet/columns/opened-file.js';
import { productLayout } from '../../spreadsheet/products/product-layout.js';
import { readTable } from '../../spreadsheet/text-file.js';
import { itemsFrom, opened, rowsOf, withEdit, withFile, withNewRow, type SaleItem } from './assortment.js';

const text = 'SKU;Title;Price (GBP)\na;Kettle;49,90\nb;Cup;5\n';
const workbook = { sheets: [readTable(text, 'A'), readTable(text.replace('GBP', '€'), 'B')], encoding: null };

describe('the products of a new sale', () => {
  it('come from the likeliest sheet, in the currency that it names', () => {
    const assortment = opened('list.csv', workbook);
    expect(assortment.rules.currency).toBe('GBP');
    expect(withFile(assortment, withSheets(productLayout, assortment.file!, [1])).rules.currency).toBe('EUR');
    expect(rowsOf(assortment)).toMatchObject([{ number: 2, values: { skuId: 'a', price: '49,90' } }, { number: 3 }]);
  });

  it('keep what was typed if a column gets another meaning', () => {
    const assortment = withEdit(opened('list.csv', workbook), 2, 'title', 'Glass kettle');
    const file = withMeaning(productLayout, assortment.file!, 2, 'listPrice');
    expect(readingOf(productLayout, file).fields).toEqual({ skuId: 0, title: 1, listPrice: 2 });
    expect(readingOf(productLayout, withMeaning(productLayout, file, 0, 'title')).fields).toEqual({
      listPrice: 2,
      title: 0,
    });
    const changed = withFile(assortment, file);
    expect(rowsOf(changed)[0]!.values).toEqual({ skuId: 'a', title: 'Glass kettle', listPrice: '49,90' });
  });

  it('can be removed and added', () => {
    const assortment = withNewRow(opened('list.csv', workbook));
    expect(rowsOf({ ...assortment, removed: [2] }).map(({ number }) => number)).toEqual([3, 4]);
  });

  it('can be without the rows that a filter hides', () => {
    const hiding = { ...workbook, sheets: [{ ...workbook.sheets[0]!, hidden: [3] }] };
    const { file, ...others } = opened('list.xlsx', hiding);
    expect(rowsOf({ ...others, file })).toHaveLength(2);
    expect(rowsOf({ ...others, file: { ...file!, withoutHidden: true } })).toHaveLength(1);
  });
});

it('a changed product keeps its waves only if they still have all its units', () => {
  const price = { amount: 500, currency: 'EUR' };
  const waves = [{ at: '2030-01-01T10:00:00.000Z', units: 5 }];
  const known: SaleItem = { id: 'x-1', skuId: 'a', title: 'A', kind: 'voucher', price, quota: 5, waves };
  const product = { skuId: 'a', title: 'B', price, listPrice: null, quota: 5, perAccount: null, imageUrl: null };
  const [same, more, other] = itemsFrom(
    [product, { ...product, quota: 6 }, { ...product, skuId: 'b' }],
    { kind: 'goods' },
    [known],
  );
  expect([same?.waves, more?.waves, same?.kind, other?.kind]).toEqual([waves, undefined, 'voucher', 'goods']);
});
