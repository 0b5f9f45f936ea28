import { skuSchema } from '@floodgate/contracts';
import { describe, expect, it } from '@jest/globals';
import { readingOf, withMeaning } from '../../spreadsheet/columns/opened-file.js';
import { productLayout } from '../../spreadsheet/products/product-layout.js';
import type { Rules } from '../../spreadsheet/products/read-numbers.js';
import { sampleWorkbook } from '../../spreadsheet/samples/read-sample.js';
import { rowsOf, withEdit, withFile } from './assortment.js';
import { importWorkbook, type ImportAnswers } from './import-harness.js';

/** Confirms the columns, and expects that exactly these other answers are needed. */
function imported(text: string, answers: ImportAnswers = {}, rules: Partial<Rules> = {}) {
  const result = importWorkbook(sampleWorkbook(text), { ...answers, columns: 'yes' }, rules);
  const asked = result.asked.filter((name) => name !== 'columns');
  expect([asked, result.open, result.mayContinue]).toEqual([Object.keys(answers), [], true]);
  return { ...result, oldPrices: result.items.map(({ listPrice }) => listPrice?.amount ?? null) };
}

describe('the variants of a product', () => {
  it.each([
    [
      'share a title',
      'Token,Item Name,Variation Name,Price,Qty\nX1,Coat,Short,80,3\nX2,Coat,Long,90,4\nX3,Hat,Regular,20,5',
    ],
    ['have no title of their own', 'Item,Size,Price,Qty\nCoat,,,\n,Short,80,3\n,Long,90,4\nHat,,20,5'],
    [
      'name their parent',
      'sku,name,parent_sku,size_name,price,quantity\nC,Coat,,,,\nC1,A short coat,C,Short,80,3\nC2,A long coat,C,Long,90,4\nH,Hat,,,20,5',
    ],
    [
      'add a surcharge to the price of their parent',
      `handleId,name,price,surcharge,inventory,productOptionName1,productOptionType1,productOptionDescription1
c,Coat,80,,InStock,Length,DROP_DOWN,Short;Long\nc,,,,3,,,Short\nc,,,10,4,,,Long\nh,Hat,20,,5,,,`,
    ],
    [
      'have name and value in one cell',
      'Name,Options,Price,Current Stock\nCoat,,80,0\n,Type=Box|Name=Length|Value=Short,,3\n,Type=Box|Name=Length|Value=Long,90,4\nHat,,20,5',
    ],
    [
      'have attributes beside their options',
      `Handle,Title,Option1 Name,Option1 Value,Price,Qty,Color (product.metafields.color)
c,Coat,Length,Short,80,3,red; blue\nc,,,Long,90,4,\nh,Hat,Title,Default Title,20,5,red`,
    ],
  ])('%s', (_, text) => {
    expect(imported(text)).toMatchObject({
      sold: ['Coat (Short) 8000 × 3', 'Coat (Long) 9000 × 4', 'Hat 2000 × 5'],
      errors: [],
    });
  });

  it('are a list in one cell', () => {
    const text =
      'TITLE,PRICE,QUANTITY,VARIATION 1 TYPE,VARIATION 1 NAME,VARIATION 1 VALUES\nCoat,80,7,Size,Size,"S,M"\nHat,20,5,,,';
    expect(imported(text, { list: 'share' }).sold).toEqual(['Coat (S) 8000 × 4', 'Coat (M) 8000 × 3', 'Hat 2000 × 5']);
  });

  it('are asked about if their column has an unknown heading', () => {
    const { sold } = imported('Item,Cut,Price,Qty\nCoat,Short,80,3\nCoat,Long,90,4', { option: 'Cut' });
    expect(sold).toEqual(['Coat (Short) 8000 × 3', 'Coat (Long) 9000 × 4']);
  });

  it('are left out with their product, and do not join another one if its row is hidden', () => {
    const text = 'Title,Size,Price,Qty,Visible\nCoat,S,80,3,Yes\nTee,S,9,1,No\n,M,9,1,';
    expect(imported(text).sold).toEqual(['Coat (S) 8000 × 3']);
    const { assortment } = imported('Title,Size,Price,Qty\nCoat,S,80,3\nTee,S,9,1\n,M,9,1');
    const { workbook } = assortment.file!;
    const hiding = { ...workbook, sheets: [{ ...workbook.sheets[0]!, hidden: [3] }] };
    const file = { ...assortment.file!, workbook: hiding, withoutHidden: true };
    expect(rowsOf({ ...assortment, file }).map(({ values }) => values.title)).toEqual(['Coat', 'Tee']);
  });

  it('are not made of products with their own titles or units', () => {
    const handles = 'Name,Handle,Price,Qty\nKnife,wood,9,1\nFork,wood,8,2';
    expect(imported(handles).sold).toEqual(['Knife 900 × 1', 'Fork 800 × 2']);
    const longer = 'Name,Size,Price,Qty\nMug,,9,1\nMug XL,XL,12,2';
    expect(imported(longer).sold).toEqual(['Mug 900 × 1', 'Mug XL (XL) 1200 × 2']);
  });
});

describe('a price', () => {
  it('that only some rows have as a sale price applies to those', () => {
    const { sold, oldPrices, asked } = imported('Name,Price,Sale price,Qty\nCoat,80,60,1\nHat,20,,1\nTee,9,0.00,1');
    expect([sold, oldPrices, asked]).toEqual([
      ['Coat 6000 × 1', 'Hat 2000 × 1', 'Tee 900 × 1'],
      [8_000, null, null],
      [],
    ]);
  });

  it('that is switched off is not the price', () => {
    const { sold } = imported('Title,Price,Sale Price,On Sale,Stock\nCoat,80,60,Yes,1\nHat,20,15,No,1');
    expect(sold).toEqual(['Coat 6000 × 1', 'Hat 2000 × 1']);
  });

  it.each(['Preis (netto);Preis (brutto)', 'Price (tax excl.);Price (tax incl.)', 'price_net;price_gross'])(
    'with VAT wins against the one without: %s',
    (heads) =>
      expect(imported(`Name;${heads};Qty\nCoat;100;119;1`)).toMatchObject({
        sold: ['Coat 11900 × 1'],
        oldPrices: [null],
      }),
  );

  it.each(['Price tax excluded', 'Price (tax excl.)', 'Prix HT'])('gets VAT after a question: %s', (head) => {
    expect(imported(`Name,${head},Qty\nCoat,100,1`, { net: 'yes' }, { taxRate: '19' }).sold).toEqual([
      'Coat 11900 × 1',
    ]);
  });
});

describe('stock that is not counted is asked for', () => {
  it.each([
    'Title,Inventory Tracker,Qty,Price\nCoat,,0,80\nHat,shopify,5,20',
    'Title,Track stock,Qty,Price\nCoat,N,0,80\nHat,Y,5,20',
    'Title,Stock,Price\nCoat,Unlimited,80\nHat,5,20',
    'Title,Stock,Price\nCoat,,80\nHat,5,20',
  ])('%j', (text) => {
    expect(imported(text, { units: 'typed' })).toMatchObject({ sold: ['Hat 2000 × 5'], errors: ['2 quota missing'] });
    expect(imported(text, {}, { quota: 7 }).sold).toEqual(['Coat 8000 × 7', 'Hat 2000 × 5']);
  });

  it('also if no row has any', () => {
    expect(importWorkbook(sampleWorkbook('Title,Stock,Price\nCoat,0,80\nHat,-2,20')).open).toEqual(['units']);
  });
});

it('columns of flags need one press together, and each can decide what is imported', () => {
  const { assortment, asked, sold } =
    imported(`Item Name,Shelf,Delivery Enabled,Online Visibility,Price,Default Unit Cost,Current Quantity Pier,Stock Alert Count Pier
Coat,Clothes,Y,unavailable,80,30,3,2\nMug,Kitchen,N,unavailable,9,2,4,2`);
  expect([asked, sold]).toEqual([['columns'], ['Coat 8000 × 3', 'Mug 900 × 4']]);
  expect(readingOf(productLayout, assortment.file!).columns).toHaveLength(8);
  const file = { ...withMeaning(productLayout, assortment.file!, 1, 'rows'), picks: { 1: ['kitchen'] } };
  expect(rowsOf(withFile(assortment, file)).map(({ values }) => values.title)).toEqual(['Mug']);
});

it.each([
  ['tax', '19.00', '7.00', [19, 7], true],
  ['MwSt.', '19,0000', '7,0000', [19, 7], true],
  ['tax_1', '0.2000', '0.0550', [20, 5.5], true],
  ['USt. in %', '8,10', '2,60', [8.1, 2.6], false],
  ['Tax class', 'Standard (20%)', 'Reduced (5%)', [20, 5], false],
  ['Steuersatz', '19 % MwSt.', 'steuerfrei', [19, 0], false],
  ['增值税', '１３％', '免税', [13, 0], false],
  ['Charge tax', '1', '0', [undefined, undefined], false],
])('reads tax rates, and asks if they could be amounts: %s with %s and %s', (head, first, second, rates, isAsked) => {
  const text = `name;${head};price;stock\nCap;${first};29;4\nZine;${second};12;8`;
  expect(imported(text, isAsked ? { taxRate: head } : {}).items.map(({ taxRate }) => taxRate)).toEqual(rates);
});

describe("an ERP's stock list", () => {
  const text = `商品代码,商品名称,商品规格名称,仓库,数量,可销数,订单占用数,标准进价,最新采购价,成本价格,销售价格
A-1\t,保温杯\t,,华东仓\t,50,42,8,21.00,22.00,21.50,69.00
A-1\t,保温杯\t,,残次仓\t,4,3,0,21.00,22.00,21.50,69.00
B-2\t,晴雨伞\t,,华东仓\t,18,11,7,16.50,17.00,16.80,55.00
B-2\t,晴雨伞\t,,华南仓\t,9,9,0,16.50,17.00,16.80,55.00`;
  const warehouses = { 'rows 仓库': '华东仓+华南仓' };

  it('sells the sellable stock of the chosen warehouses at the selling price', () => {
    expect(imported(text, warehouses)).toMatchObject({
      sold: ['保温杯 6900 × 42', '晴雨伞 5500 × 20'],
      items: [{ skuId: 'A-1' }, { skuId: 'B-2' }],
      errors: [],
    });
  });

  it('does not add up rows with different prices', () => {
    expect(imported(text.replace(/55.00$/, '49.00'), warehouses).errors).toContain('5 skuId repeated');
  });
});

it('does not mistake the legend of a flag for a negation', () => {
  const text = 'Name;Price;Qty;Available for order (0 = No, 1 = Yes)\nCap;29;4;1\nZine;12;8;0';
  expect(imported(text).sold).toEqual(['Cap 2900 × 4']);
});

describe('a generated SKU', () => {
  const long = 'Organic cotton sleepsuit '.repeat(5).trim();
  const skusOf = (text: string): string[] => {
    const { items, errors } = imported(text, {}, { quota: 5 });
    expect(errors).toEqual([]);
    return items.map(({ skuId }) => skuSchema.parse(skuId));
  };

  it('names only its own size and colour, although Wix lists them all in one row', () => {
    const handle = 'product_11111111-2222-3333-4444-555555555555';
    const sizes = ['0-3 Months', '3-6 Months', '6-12 Months', '12-18 Months'];
    const text = `handleId,name,sku,price,inventory,productOptionName1,productOptionDescription1,productOptionName2,productOptionDescription2
${handle},Tee,,19.0,InStock,Size,${sizes.join(';')},Colour,#000000:Black;#ffffff:White`;
    expect(skusOf(text)).toEqual(sizes.flatMap((size) => [`${handle}-${size}-Black`, `${handle}-${size}-White`]));
  });

  it.each([
    ['a long title', `SKU,Name,Size,Price\nA,Cap,,5\n,${long},S,5\n,${long},M,5`],
    ['a long title without a SKU column', `Name,Size,Price\nCap,,5\n${long},S,5\n${long},M,5`],
    ['a cut through an emoji', `Name,Price\nCap,5\nA${'👟'.repeat(60)},5\nAb${'👟'.repeat(60)},5`],
    ['a long SKU with a list of sizes', `SKU,Name,Size,Price\n${'A1'.repeat(50)},Tee,S;M;L,5`],
    ['titles that look like damaged cells', 'SKU,Name,Size,Price\nA,Cap,,5\n,May,21,5\n,True,,5'],
    ['a line break', 'SKU,Name,Price\nA,Cap,5\nB,Mug,5\n,"Warm\nsocks",5'],
    ['two products that yield the same one', 'SKU,Name,Size,Price\nA,Cap,,5\n,Tee-S,,5\n,Tee,S,5'],
  ])('is valid and unique despite %s', (_name, text) => {
    expect(new Set(skusOf(text)).size).toBe(3);
  });

  it("gives way to the merchant's own SKUs, from the file or typed", () => {
    const text = 'SKU,Name,Price,Qty\n,Cap,5,2\nCap,Blue cap,5,2';
    expect(skusOf(text)).toEqual(['Cap-2', 'Cap']);
    expect(rowsOf(withEdit(imported(text).assortment, 2, 'skuId', 'Cap'))[0]!.values.skuId).toBe('Cap');
  });
});

it.each([
  ['-11.000', 'below-zero'],
  ['−1.200,00', 'below-zero'],
  ['-3 pcs', 'below-zero'],
  ['-3-4', 'no-number'],
])('a stock of %s is reported as %s', (stock, kind) => {
  const text = `Name;Price;Stock\nCap;5.50;4.000\nTee;5.50;${stock}\nMug;5.50;7.000`;
  expect(imported(text).errors).toEqual([`3 quota ${kind}`]);
});
