import { accountLayout, codeLayout, courierLayout, headingsIn } from '@floodgate/contracts/tables';
import { expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { productLayout } from '../products/product-layout.js';
import type { Sheet } from '../sheet.js';
import type { Layout } from './layout.js';
import { isSettled, openWorkbook, readingOf, withMeaning } from './opened-file.js';

const sheetOf = (heads: readonly string[]): Sheet => ({
  name: 'A',
  units: [],
  hidden: [],
  rows: [heads, heads.map((_, at) => `1234567${at}`)].map((cells, at) => ({ number: at + 1, cells })),
});
const spellings = [
  (text: string) => text,
  (text: string) => ` ${text.toUpperCase()}* `,
  (text: string) => `${text} (EUR)`,
];

/** Headings that no rule lists, but in which people would see the field. */
const unlisted: Record<string, string[]> = {
  price: ['Cost price', 'Member price', 'Deal', 'Einkaufspreis', '会员价', 'price_b2b', 'Prix TTC'],
  quota: [
    'Sale qty',
    'Units for the sale',
    'Stock Berlin',
    'Aktionsmenge',
    '可售库存',
    'On hand',
    '特价数量',
    'Discounted units',
  ],
  code: ['Partner code', '核销码'],
  tracking: ['Return tracking number', '子运单号'],
  order: ['Shop order', '平台订单'],
};

const layouts: [string, Layout<string>][] = [
  ['products', productLayout],
  ['codes', codeLayout],
  ['accounts', accountLayout],
  ['couriers', courierLayout],
];

it.each(layouts)('if two columns fit a field, neither is dropped without an answer: %s', async (_, layout) => {
  const { rules } = layout;
  const fields = layout.fields.filter((field) => rules[field]!.headings !== '' && !rules[field]!.isRepeated);
  const listed = (field: string) => headingsIn(rules[field]?.headings);
  const own = (field: string) =>
    listed(field).filter(
      (name) => !name.includes('ß') && fields.every((other) => other === field || !listed(other).includes(name)),
    );
  const heading = (names: readonly string[]) =>
    fc.tuple(fc.constantFrom(...names), fc.constantFrom(...spellings)).map(([name, spell]) => spell(name));
  const files = fc.constantFrom(...fields).chain((field) =>
    fc.record({
      field: fc.constant(field),
      first: heading(own(field)),
      second: fc.oneof(heading(own(field)), fc.constantFrom(...(unlisted[field] ?? own(field)))),
      others: fc.tuple(...fields.filter((one) => one !== field).map((one) => heading(own(one)))),
      places: fc.tuple(fc.nat(12), fc.nat(12)),
    }),
  );
  await fc.assert(
    fc.property(files, ({ field, first, second, others, places }) => {
      const columns = others.map((text) => ({ text, fits: false }));
      columns.splice(places[0], 0, { text: first, fits: true });
      columns.splice(places[1], 0, { text: second, fits: true });
      const fitting = columns.flatMap(({ fits }, at) => (fits ? [at] : []));
      const sheet = sheetOf(columns.map(({ text }) => text));
      const file = {
        ...openWorkbook(layout, 'A', { sheets: [sheet], encoding: null }),
        header: { at: 0 },
      };
      const rivals = readingOf(layout, file).columns.filter(({ at }) => fitting.includes(at));
      const isAsked = rivals.some(({ state }) => state === 'open' || state === 'guessed');
      expect([isAsked, isSettled(layout, file)]).toEqual([true, false]);
      for (const at of fitting) expect(readingOf(layout, withMeaning(layout, file, at, field)).fields[field]).toBe(at);
    }),
    { seed: 67, numRuns: 150 },
  );
});
