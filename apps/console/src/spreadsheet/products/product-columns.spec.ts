import type { Cell } from '@floodgate/contracts/tables';
import { describe, expect, it } from '@jest/globals';
import { openWorkbook, readingOf } from '../columns/opened-file.js';
import type { Sheet } from '../sheet.js';
import { productLayout } from './product-layout.js';

const sheetOf = (...rows: Cell[][]): Sheet => ({
  name: 'A',
  rows: rows.map((cells, at) => ({ number: at + 1, cells })),
  units: [],
  hidden: [],
});
function read(sheet: Sheet) {
  const file = openWorkbook(productLayout, 'A', { sheets: [sheet], encoding: null });
  return { ...readingOf(productLayout, file), at: file.header.at };
}
const guess = (heads: string) =>
  read(
    sheetOf(
      heads.split(';'),
      heads.split(';').map(() => '2'),
    ),
  ).fields;

describe('the columns of an assortment', () => {
  it.each([
    [
      'Artikelnummer;Titel;Bild-URL;Preis;UVP;Menge;Limit pro Person',
      'skuId title imageUrl price listPrice quota perAccount',
    ],
    [
      'SKU;Product name;Unit price (USD)*;Qty;Max per customer;Description',
      'skuId title price quota perAccount description',
    ],
    [
      '货号;商品名称;秒杀价(元);原价;库存数量;每人限购;主图链接',
      'skuId title price listPrice quota perAccount imageUrl',
    ],
    ['Art.-Nr.;Bezeichnung;VK-Preis;Lagerbestand', 'skuId title price quota'],
    ['Référence;Désignation;Prix;Quantité', 'skuId title price quota'],
    ['StockCode;Description;Price;Quantity', 'skuId title price quota'],
  ])('%s', (heads, fields) => {
    expect(guess(heads)).toEqual(Object.fromEntries(fields.split(' ').map((field, at) => [field, at])));
  });

  it('tells the price from the old one if the headings do', () => {
    expect(guess('SKU;Name;Price;Sale price')).toEqual({ skuId: 0, title: 1, price: 2, salePrice: 3 });
    expect(guess('Artikel-Nr.;Name;Aktionspreis EUR;Unverbindliche Preisempfehlung')).toMatchObject({
      price: 2,
      listPrice: 3,
    });
    expect(guess('SKU;Name;Price')).toEqual({ skuId: 0, title: 1, price: 2 });
  });

  it('are under titles and notes', () => {
    const sheet = sheetOf(['Preisliste Herbst'], ['Stand: 1.9.', ''], ['SKU', 'Titel', 'Preis'], ['a', 'b', 1]);
    expect(read(sheet)).toMatchObject({ at: 2, fields: { skuId: 0, title: 1, price: 2 } });
  });

  it('are not guessed in an unknown language', () => {
    const sheet = sheetOf(['Hinnasto'], ['Koodi', 'Kuvaus', 'Hinta', 'Varasto'], ['a-1', 'Pannu', '12,50', 4]);
    const { at, fields, missing } = read(sheet);
    expect([at, fields, missing]).toEqual([1, {}, ['title', 'price']]);
  });

  it('are in the sheet that looks most like an assortment', () => {
    const sheets = [sheetOf(['Notes', 'by Ann']), sheetOf(['SKU', 'Title', 'Price'], ['a', 'b', 1])];
    expect(openWorkbook(productLayout, 'A', { sheets, encoding: null }).sheet).toBe(1);
  });
});
