import type { Cell } from '@floodgate/contracts/tables';
import { expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { sampleWorkbook } from '../../spreadsheet/samples/read-sample.js';
import type { Sheet, Workbook } from '../../spreadsheet/sheet.js';
import { importWorkbook } from './import-harness.js';

const cleanFiles = [
  'SKU,Name,Price,Qty\nA-1,Mug,14,40\nA-2,Tee,29,10\nA-3,Cap,19,5',
  'Artikelnummer;Bezeichnung;Marke;Preis (EUR);Menge;EAN;Gewicht (kg)\nA-1;Tasse;Kestrel;14,90;4;4006381333931;0,3\nA-2;Hut;Mia;9;2;4006381333948;0,1',
  '序号,商品名称,分类,尺码,价格(元),库存\n1,跑鞋,鞋,41,399,5\n2,跑鞋,鞋,42,399,8',
  'woocommerce-export.csv',
  'Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Price,Variant Inventory Qty,Vendor,Status\ntee,Tee,Size,S,T-S,19,4,Mia,active\ntee,,,M,T-M,19,5,,',
].map((source) => sampleWorkbook(source));

const sold = (workbook: Workbook) => {
  const { mayContinue, items, errors } = importWorkbook(workbook);
  return { mayContinue, items, errors };
};

it('a clean file needs no question but the one for its currency', () => {
  for (const workbook of cleanFiles) expect(sold(workbook)).toMatchObject({ mayContinue: true, errors: [] });
});

/** Headings that people use, and words that no rule can know. */
const heading = fc.oneof(
  fc.constantFrom(
    ...'Discount,Rabatt %,Pack size,VPE,Reserved,Surcharge,Pfand,Deal,Status,Active,Valid until,Gültig bis'.split(','),
    ...'Channel,Notes,Sale price,Stock Berlin,VAT,Currency,Price by weight,折扣,起订量,状态,箱规,'.split(','),
  ),
  fc.stringMatching(/^Zq[a-z]{2,8}$/),
);

/** Each value differs from "nothing special", so it could change a price, the units or what is for sale. */
const kinds: fc.Arbitrary<Cell>[] = [
  fc.integer({ min: 2, max: 9 }),
  fc.integer({ min: 100, max: 999 }).map((cents) => `${cents / 100} €`),
  fc.integer({ min: 1, max: 90 }).map((percent) => `${percent}%`),
  fc.constantFrom('2024-01-31', '31.12.2023', '2/28/24'),
  fc.constantFrom('draft', 'no', 'outlet', 'B-Ware', '停售', 'per dozen'),
  fc.constantFrom('SEK', 'USD'),
];
const cells = fc.constantFrom(...kinds).chain((kind) => fc.array(kind, { minLength: 1, maxLength: 3 }));
const file = fc.constantFrom(...cleanFiles);

/** The page asks, or the products are others than without the addition. */
function expectDetected(before: Workbook, after: Workbook): void {
  const result = importWorkbook(after);
  if (!result.mayContinue || result.currency !== importWorkbook(before).currency) return;
  expect(sold(after)).not.toEqual(sold(before));
}

it('an added column is asked about, or taken into account', async () => {
  await fc.assert(
    fc.property(file, heading, cells, fc.nat(8), (workbook, head, values, position) => {
      const [sheet] = workbook.sheets as [Sheet];
      // An export has each of its own headings once.
      fc.pre(!sheet.rows[0]!.cells.includes(head));
      const rows = sheet.rows.map((row, at) => ({
        ...row,
        cells: row.cells.toSpliced(position, 0, at === 0 ? head : values[at % values.length]!),
      }));
      expectDetected(workbook, { ...workbook, sheets: [{ ...sheet, rows }] });
    }),
    { seed: 81, numRuns: 400 },
  );
});

it('an added sheet is asked about', async () => {
  const heads = fc.oneof(fc.constant(['SKU', 'Name', 'Price']), fc.array(heading, { minLength: 1, maxLength: 3 }));
  await fc.assert(
    fc.property(file, heads, cells, fc.boolean(), (workbook, first, values, isFirst) => {
      const rows = [first, ['Mug', ...values]].map((row, at) => ({ number: at + 1, cells: row }));
      const added: Sheet = { name: 'More', rows, units: [], hidden: [] };
      const sheets = isFirst ? [added, ...workbook.sheets] : [...workbook.sheets, added];
      expect(importWorkbook({ ...workbook, sheets }).mayContinue).toBe(false);
    }),
    { seed: 81, numRuns: 100 },
  );
});
