import { describe, expect, it } from '@jest/globals';
import { readingOf } from '../../spreadsheet/columns/opened-file.js';
import { productLayout } from '../../spreadsheet/products/product-layout.js';
import type { Rules } from '../../spreadsheet/products/read-numbers.js';
import { sampleWorkbook } from '../../spreadsheet/samples/read-sample.js';
import { currenciesOf, resultOf } from './assortment.js';
import { importWorkbook, type ImportAnswers } from './import-harness.js';

/** Imports a file as a merchant who confirms the columns, and gives these answers. `open` has the questions that are left. */
function imported(source: string, answers: ImportAnswers = {}, rules: Partial<Rules> = {}) {
  const { assortment, items, leftOut, errors, doubts, ...rest } = importWorkbook(
    sampleWorkbook(source),
    { columns: 'yes', ...answers },
    rules,
  );
  const waits = doubts.filter(({ row, field }) => errors.includes(`${row} ${field} asked`));
  const open =
    rest.open.length > 0
      ? rest.open
      : (rules.currency ?? rest.currency) === null
        ? [`currency: ${currenciesOf(assortment.file!).slice(0, 2).join()}`]
        : [...new Set(waits.map(({ about, word }) => `${about} ${word}`.trim()))];
  return {
    open,
    items,
    leftOut,
    sold: items.map(({ price, quota }) => `${price.amount} ${price.currency} × ${quota}`),
    errors: errors.filter((error) => !error.endsWith('asked')),
  };
}
const euro = { currency: 'EUR' };

describe('the page asks', () => {
  it('which of two columns has the units', () => {
    expect(imported('chinese-qty.csv').open).toEqual(['quota']);
    const answers = { quota: '秒杀数量' };
    expect(imported('chinese-qty.csv', answers).open).toEqual(['currency: ']);
    const { sold, items } = imported('chinese-qty.csv', answers, { currency: 'CNY' });
    expect([sold, items[0]?.listPrice?.amount]).toEqual([['5990 CNY × 100', '9900 CNY × 50'], 12_900]);
  });

  it.each([
    ...'Cost|Cost price|unit_cost|Price (cost)|Purchase price|Wholesale price|Supplier special price'.split('|'),
    ...'Einkaufspreis|EK netto|Preis (EK)|进价|标准进价|采购单价|成本价格|Закупочная цена|Цена закупки'.split('|'),
    ...'Себестоимость|Prix d’achat|Precio de compra|Inkoopprijs|仕入価格'.split('|'),
  ])('for the price, and never offers a purchase price: %s', (heading) => {
    const alone = importWorkbook(sampleWorkbook(`Name;${heading};Qty\nMug;€4.00;2`));
    const column = readingOf(productLayout, alone.assortment.file!).columns[1]!;
    expect([column.meaning, column.mayBe, alone.open[0]]).toEqual(['unused', undefined, 'price']);
    expect(productLayout.mayHave!('price', column)).toBe(false);
    const beside = imported(`Name;${heading};Retail price;Qty\nMug;€4.00;€9.00;2`);
    expect(beside).toMatchObject({ open: [], sold: ['900 EUR × 2'], items: [{ listPrice: null }] });
  });

  it.each(['Hinta', 'Member price', 'RRP'])('before it takes the price from %s', (heading) => {
    const list = `Name,${heading},Qty\nMug,€4,1`;
    expect(imported(list)).toMatchObject({ open: ['price'], sold: [] });
    expect(imported(list, { price: heading }).sold).toEqual(['400 EUR × 1']);
  });

  it('about a word behind a number, unless it is a numeral or means pieces', () => {
    expect(imported('chinese-wan.csv')).toMatchObject({
      open: ['word 箱'],
      sold: ['990 CNY × 10000', '100 CNY × 2000'],
    });
    expect(imported('chinese-wan.csv', {}, { factors: { 箱: 24 } }).sold[2]).toBe('500 CNY × 72');
    const list = 'Name;Price;Qty\nA;€1;10k\nB;€1;1.5万件\nC;€1;2 boxes\nD;€1;3 pcs\nE;€2k;1\nF;€1;1万5\n';
    expect(imported(list)).toMatchObject({ open: ['word k', 'word boxes'], errors: ['7 quota no-number'] });
    expect(imported(list, {}, { factors: { k: 1_000, boxes: 6 } }).items.map(({ quota }) => quota)).toEqual([
      10_000, 15_000, 12, 3, 1,
    ]);
    expect(imported('名称,价格,库存(万)\n纸巾,1元,2\n').sold).toEqual(['100 CNY × 20000']);
  });

  it('once whether to round computed prices', () => {
    expect(imported('computed.xlsx', {}, euro)).toMatchObject({ open: ['rounding'], errors: [], sold: [] });
    expect(imported('computed.xlsx', {}, { ...euro, isRounded: true }).sold).toEqual(['1399 EUR × 20', '664 EUR × 30']);
    expect(imported('computed.xlsx', {}, { ...euro, isRounded: false }).errors).toEqual([
      '2 price too-precise',
      '3 price too-precise',
    ]);
  });

  it('whether three digits behind a point are thousands', () => {
    const list = 'Name,Price,Qty\nMug,13.993,1\nTee,6.643,1\n';
    expect(imported(list, {}, euro)).toMatchObject({ open: ['mark'], sold: [] });
    expect(imported(list, {}, { ...euro, mark: '.', isRounded: true }).sold).toEqual(['1399 EUR × 1', '664 EUR × 1']);
  });

  it('which currency a sign means', () => {
    expect(imported('jpy.csv').open).toEqual(['currency: CNY,JPY']);
    expect(imported('jpy.csv', {}, { currency: 'JPY' }).sold).toEqual(['1200 JPY × 20', '980 JPY × 5']);
    expect(imported('Name,Price,Qty\nMug,$4,1\n').open).toEqual(['currency: USD,AUD']);
    expect(imported('Name,Price (CAD),Qty\nMug,$4,1\n').sold).toEqual(['400 CAD × 1']);
  });

  it('once about the price 0, and takes 0 and a dash as no old price and no limit', () => {
    const none = { listPrice: null, perAccount: null };
    expect(imported('zero-price.csv')).toMatchObject({ open: ['free'], errors: [], items: [none, none] });
    expect(imported('zero-price.csv', {}, { isFree: true }).sold[0]).toBe('0 EUR × 40');
    expect(imported('zero-price.csv', {}, { isFree: false }).errors).toEqual(['2 price free']);
  });
});

it('a Russian price list has its prices in roubles', () => {
  const list = 'Артикул;Наименование;Закупочная цена;Цена, руб.;Остаток\nК-1;Кружка;400,00;1 299,50 руб.;12';
  expect(imported(list).sold).toEqual(['129950 RUB × 12']);
});

it('a format that hides decimals does not change a price', () => {
  expect(imported('rounded-format.xlsx')).toMatchObject({ open: [], sold: ['1999 EUR × 20', '949 EUR × 30'] });
});

it('a price with a separator in it does not become the units', () => {
  expect(imported('Name,Price,Qty\nMug,€1,299,40\nTee,€5,1\n').errors).toEqual(['2 price shifted', '2 quota shifted']);
});

describe('variants', () => {
  it('are rows with the same title and other options', () => {
    const { items, open } = imported('sizes.csv');
    expect([open, resultOf(items)]).toMatchObject([[], { products: 1, variants: 3, units: 12 }]);
    expect(items[2]).toMatchObject({
      skuId: 'T-L',
      product: 'Tee',
      title: 'Tee (L, blue)',
      options: [
        { name: 'Size', value: 'L' },
        { name: 'Colour', value: 'blue' },
      ],
    });
  });

  it('must differ, and have the same options', () => {
    const list = 'Name,Size,Price,Qty\nTee,S,€1,1\nTee,S,€1,1\nTee,,€1,1\nMug,,€1,1\n';
    expect(imported(list).errors).toEqual(['3 option1 repeated', '4 option1 missing']);
  });
});

describe('an export', () => {
  it('of Shopify has variants, units, SKUs and pictures', () => {
    const { items, sold, ...rest } = imported('shopify-export.csv', {}, euro);
    expect(rest).toEqual({ open: [], errors: [], leftOut: [] });
    expect(sold).toEqual(['1900 EUR × 10', '1900 EUR × 12', '2100 EUR × 7', '950 EUR × 40']);
    expect(items[1]).toMatchObject({
      skuId: 'TEE-M',
      product: 'Organic tee',
      options: [{ name: 'Size', value: 'M' }],
      description: 'Soft.',
      imageUrl: 'https://cdn.shop.example/tee.jpg',
      moreImageUrls: ['https://cdn.shop.example/tee2.jpg'],
    });
    expect([items[3]?.title, items[3]?.product]).toEqual(['Blue mug', undefined]);
    expect(resultOf(items)).toMatchObject({
      products: 2,
      units: 69,
      lowest: { amount: 950 },
      highest: { amount: 2_100 },
    });
  });

  it('of Shopify with the newer headings keeps two products with one title apart', () => {
    const list = `Title,URL handle,SKU,Option1 name,Option1 value,Price,Cost per item,Inventory quantity,Product image URL,Variant image URL
Cap,cap,,Color,Red,5,1,2,https://a.example/1.jpg,
,cap,,,Blue,5,1,3,,https://a.example/2.jpg
Cap,cap-2,,Color,Red,6,1,4,,`;
    expect(imported(list, {}, euro).items).toMatchObject([
      { skuId: 'cap-Red', product: 'Cap' },
      { skuId: 'cap-Blue', imageUrl: 'https://a.example/2.jpg', moreImageUrls: ['https://a.example/1.jpg'] },
      { skuId: 'cap-2-Red', product: 'Cap (2)' },
    ]);
  });

  it('of WooCommerce has two pictures, plain text and no limit', () => {
    const { items, sold, open } = imported('woocommerce-export.csv', {}, euro);
    expect([open, sold]).toEqual([[], ['1800 EUR × 25', '1600 EUR × 40']]);
    expect(items[0]).toMatchObject({
      imageUrl: 'https://shop.example/b.jpg',
      moreImageUrls: ['https://shop.example/b2.jpg'],
      description: 'Nice thing\n• one',
      perAccount: null,
      listPrice: { amount: 2_000 },
    });
  });

  it('of WooCommerce has variations below their parents', () => {
    const list = `ID,Type,SKU,Name,Description,Stock,Sale price,Regular price,Images,Parent,Attribute 1 name,Attribute 1 value(s)
1,variable,,Tee &amp; top,Gr&uuml;n,,,,https://a.example/1.jpg,,Size,"S, M"
2,variation,T-S,Tee - S,,4,15,20,,id:1,Size,S
3,"variation, virtual",,Tee - M,,5,,20,,id:1,Size,M
4,simple,MUG,Mug,,6,,9,,,Colour,Red`;
    expect(imported(list, {}, euro).items).toMatchObject([
      { title: 'Tee & top (S)', price: { amount: 1_500 }, description: 'Grün', imageUrl: 'https://a.example/1.jpg' },
      { skuId: 'id-3', product: 'Tee & top', price: { amount: 2_000 }, listPrice: null },
      { title: 'Mug' },
    ]);
  });
});
