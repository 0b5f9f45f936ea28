import { accountLayout, codeLayout, courierLayout } from '@floodgate/contracts/tables';
import { describe, expect, it } from '@jest/globals';
import { productLayout } from '../products/product-layout.js';
import { sampleWorkbook } from '../samples/read-sample.js';
import type { Layout } from './layout.js';
import { isConfirmed, openWorkbook, readingOf, withMeaning } from './opened-file.js';

function warningsIn<Field extends string>(layout: Layout<Field>, source: string): string[] {
  const { columns } = readingOf(layout, openWorkbook(layout, 'list', sampleWorkbook(source)));
  return columns.flatMap(({ head, warning }) => (warning ? `${head}: ${warning}` : []));
}

/** A product list with one more column. @param values separated by `|` */
const withColumn = (head: string, values: string): string =>
  [`SKU;Name;Price;Qty;${head}`, ...values.split('|').map((value, at) => `A-${at};Mug ${at};29;4;${value}`)].join('\n');

describe('an ignored product column', () => {
  it.each([
    ['Orderable', '1|0|1', 'flags'],
    ['Gift Card', 'FALSE|TRUE', 'flags'],
    ['shop_online', '1|2', 'flags'],
    ['Freigabe', 'J|N', 'flags'],
    ['Nur Abholung', '|x|', 'flags'],
    ['是否预售', '否|是', 'flags'],
    ['Backorders', 'yes|no|notify', 'flags'],
    ['Condition', 'new|used', 'flags'],
    ['Tax class', '|reduced-rate', 'tax'],
    ['Tax rules ID', '1|2', 'tax'],
    ['Tax - City (8.5%)', 'Y|Y', 'tax'],
    ['Licence key', 'K7PM-2XQD|9HTA-44BC', 'codes'],
    ['Seriennummer', '40012345|40012399', 'codes'],
    ['卡密', 'a81kd02|b77xq19', 'codes'],
  ])('is flagged: %s with %s', (head, values, warning) => {
    expect(warningsIn(productLayout, withColumn(head, values))).toEqual([`${head}: ${warning}`]);
  });

  it.each([
    ['Requires Shipping', 'TRUE|true'],
    ['Is featured?', '1|0'],
    ['Sort order', '0|1'],
    ['Variant Taxable', 'TRUE|TRUE'],
    ['Tax class', '|parent'],
    ['Weight', '19|7'],
    ['Variant Grams', '1200|1500'],
    ['Variant Barcode', '4006381333931|4006381333948'],
    ['Herstellernummer', 'HX-100|HX-200'],
    ['宝贝ID', '712345678901|712345678902'],
    ['Brand', 'ACME|KESTREL'],
    ['Modified', '2024-01-05|2024-02-06'],
    ['Inhalt', '250ml|500ml'],
    ['mainnumber', 'A-0|A-1'],
  ])('is not flagged: %s with %s', (head, values) => {
    expect(warningsIn(productLayout, withColumn(head, values))).toEqual([]);
  });

  it.each(['shopify-export.csv', 'woocommerce-export.csv', 'woo-de.csv', 'taobao.xlsx', 'douyin.xlsx'])(
    'is not flagged in an ordinary export: %s',
    (name) => expect(warningsIn(productLayout, name)).toEqual([]),
  );

  it('is flagged if only the last of many rows differs', () => {
    expect(warningsIn(productLayout, withColumn('Web', `${'1|'.repeat(500)}0`))).toEqual(['Web: flags']);
  });

  it('is not flagged for the blank cells of variants and totals', () => {
    expect(warningsIn(productLayout, 'Name,Size,Price,Qty,Web\nTee,S,9,1,Y\n,M,9,1,\nTotal,,18,2,')).toEqual([]);
  });

  it('with routine identifiers needs a new confirmation once the products have no SKU', () => {
    const opened = openWorkbook(productLayout, 'list', sampleWorkbook(withColumn('MPN', 'HX-100|HX-200')));
    const file = { ...opened, confirmed: readingOf(productLayout, opened).doubts };
    expect(isConfirmed(productLayout, file)).toBe(true);
    expect(isConfirmed(productLayout, withMeaning(productLayout, file, 0, 'unused'))).toBe(false);
  });
});

it('other lists flag only the columns that could matter to them', () => {
  expect(warningsIn(codeLayout, 'Code,Claim,Sent\nA1,K7PM-2XQD,Y\nA2,9HTA-44BC,N')).toEqual([
    'Claim: codes',
    'Sent: flags',
  ]);
  expect(warningsIn(accountLayout, 'Email,Card,VIP\na@a.example,C-100,1\nb@a.example,C-200,0')).toEqual(['VIP: flags']);
  expect(warningsIn(courierLayout, 'Order,AWB,Invoice,Void\nA1,1234567,R-100,Y\nA2,7654321,R-200,N')).toEqual([]);
});
