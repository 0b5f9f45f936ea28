import { headingOf, headingsIn, hasWord, isNamed, wordsOf, type Layout } from '../columns/layout.js';
import { assign, isFree, type Column } from '../columns/column.js';
import type { OpenedFile } from '../columns/opened-file.js';
import { isFlag } from '../columns/row-groups.js';
import type { SheetRow } from '../sheet.js';
import { currenciesIn } from './currency.js';
import { otherColumns } from './other-product-columns.js';
import { colourHeadings, net, rules, sizeHeadings, type FileField } from './product-columns.js';
import { groupBy, isPositive, textOf } from './product-rows.js';
import { isSize, pairsIn, sizesIn } from './sizes.js';
import { findTaxRates, looksLikeTax } from './tax-columns.js';

export type ProductFile = OpenedFile<FileField>;
type Columns = readonly Column<FileField>[];

export const productLayout: Layout<FileField> = {
  rules,
  fields: Object.keys(rules) as FileField[],
  others: otherColumns,
  refine: (columns, rows) => {
    checkExtras(columns);
    findOptionNames(columns);
    findPercentages(columns);
    findTaxRates(columns);
    settlePrices(columns);
    guessByCells(columns);
    checkHandles(columns, rows);
    findOptions(columns, rows);
  },
  hasTax: (column, cells, used) => !having(used, 'taxRate')[0] && looksLikeTax(column, cells),
  wantsCodes: ({ isReference }, used) => !isReference || !having(used, 'skuId')[0],
};

export const cents = /(?<![a-z])(?:(?:euro)?cents?|ct|pence|rappen|fen|minor)(?![a-z])|[(（:：_\s/]分(?!\p{L})/iu;
const optionLengthMax = 80;
const optionWords = /option|attribut|varia[nt]|选项|属性|规格/i;

export const namesSize = (text: string): boolean => headingsIn(sizeHeadings).includes(headingOf(text));
export const namesSizeOrColour = (text: string): boolean =>
  namesSize(text) || headingsIn(colourHeadings).includes(headingOf(text));
export const having = (columns: Columns, field: FileField): Columns =>
  columns.filter(({ meaning }) => meaning === field);

/** In a supplier's file, a column called `Extra` may hold anything, such as a note or a fee. */
function checkExtras(columns: Columns): void {
  for (const column of having(columns, 'extra'))
    if (column.state !== 'chosen' && !column.samples.some(isFlag)) assign(column, 'unused', 'known');
}

/** Shops write the name of an option, such as `Size`, into one column, and its value into one of the next. */
function findOptionNames(columns: Columns): void {
  const isOffered = (one: Column<FileField>): boolean =>
    isFree(one) || (one.meaning === 'option' && one.state !== 'chosen');
  const isType = (head: string): boolean => /type?(?![a-z])/i.test(head);
  const hasNames = ({ head, samples }: Column<FileField>): boolean =>
    (!isType(head) && samples.filter(namesSizeOrColour).length * 2 > samples.length) ||
    (optionWords.test(head) && /\d/.test(head) && /name|名称/i.test(head));
  const numberOf = ({ head }: Column<FileField>): string | undefined => /\d+/.exec(head)?.[0];
  for (const [at, column] of columns.entries()) {
    if (!isOffered(column) || !hasNames(column)) continue;
    const values = columns.slice(at + 1, at + 3).find(({ head }) => !isType(head));
    if (!values || hasNames(values) || numberOf(values) !== numberOf(column)) continue;
    if (isOffered(values)) assign(values, 'option', 'known');
    if (values.meaning === 'option') assign(column, 'optionName', 'known');
  }
  // Beside such pairs, a column such as `Colour` only describes the product.
  const both = columns.filter(({ meaning }) => meaning === 'option' || meaning === 'optionName');
  if (!having(columns, 'optionName').some(({ state }) => state !== 'chosen')) return;
  for (const [at, column] of both.entries())
    if (column.meaning === 'option' && isOffered(column) && both[at - 1]?.meaning !== 'optionName')
      assign(column, 'unused', 'known');
}

/** A discount can have its percent sign in its heading, or in the column before it. */
function findPercentages(columns: Columns): void {
  const percent = /[%％]|percent|prozent/i;
  const found = columns.find(
    (one, at) =>
      isFree(one) &&
      hasWord(rules.discount, one.head) &&
      one.samples.some(isPositive) &&
      (percent.test(one.head) || columns[at - 1]?.samples.every((text) => /^percent/i.test(text))),
  );
  if (found && !having(columns, 'discount')[0]) assign(found, 'discount', 'open');
}

/** A file may have a regular price, a sale price and a recommended one. One of them must be the price of each row. */
function settlePrices(columns: Columns): void {
  const [sale, ...rivals] = having(columns, 'salePrice');
  const [old] = having(columns, 'listPrice').filter(({ state }) => state !== 'chosen');
  const prices = having(columns, 'price');
  const [price] = prices;
  const isAlone = prices.every(({ head, state }) => state === 'open' && rules.price.doubts?.test(head));
  if (isAlone && rivals.length === 0) {
    const isForAll = sale && sale.filled >= (old?.filled ?? 0) && !(old && having(columns, 'salePeriod')[0]);
    const next = isForAll ? sale : old;
    if (next && next.state !== 'chosen') {
      for (const doubted of prices) assign(doubted, 'unused', 'known');
      assign(next, 'price', next === sale ? sale.state : 'guessed');
    }
  } else if (price && sale && sale.state !== 'chosen') {
    // Both prices are read in the same way, so their headings must agree.
    if ([net, cents].some((words) => words.test(price.head) !== words.test(sale.head))) sale.state = 'open';
  }
  // Without a second price, such dates say which rows are for sale.
  if (!having(columns, 'salePrice')[0] && !having(columns, 'discount')[0])
    for (const period of having(columns, 'salePeriod'))
      if (period.state !== 'chosen') assign(period, 'unused', 'known');
}

/** What cells look like if their heading is in an unknown language. */
function guessByCells(columns: Columns): void {
  const guess = (field: FileField, fits: (text: string) => boolean): Columns => {
    const found = columns.filter(
      (one) => isFree(one) && !otherColumns.harmless.test(wordsOf(one.head)) && one.samples.every(fits),
    );
    if (having(columns, field)[0]) return [];
    for (const one of found) assign(one, field, found.length > 1 ? 'open' : 'guessed');
    return found;
  };
  guess('currency', (text) => /^(?:[A-Z]{3}|[A-Z]{0,2}\p{Sc}|元)$/u.test(text) && currenciesIn(text).length > 0);
  if (!guess('price', (text) => /^\d+[.,]\d\d$/.test(text))[0]) return;
  if (guess('title', (text) => /^\p{Lu}\p{Ll}{2}|^\p{Lo}/u.test(text))[0])
    guess('quota', (text) => /^\d{1,4}$/.test(text));
}

/** A handle names one product. The handles of knives are something else. */
function checkHandles(columns: Columns, rows: readonly SheetRow[]): void {
  const [[handle], [title]] = [having(columns, 'parent'), having(columns, 'title')];
  if (!handle || !title || handle.state === 'chosen' || !/handle/i.test(handle.head)) return;
  const pairs = rows.map(({ cells }) => [cells[handle.at], cells[title.at]]).filter((pair) => pair.every(Boolean));
  if (new Set(pairs.map(String)).size > new Set(pairs.map(([own]) => own)).size) assign(handle, 'unused', 'known');
}

/** Finds sizes and colours below any heading: in a list, behind their names, or because they tell rows with one title apart. */
function findOptions(columns: Columns, rows: readonly SheetRow[]): void {
  const free = columns.filter(isFree).toSorted((a, b) => b.filled - a.filled);
  const hasPairs = (text: string): boolean =>
    pairsIn(text).some(({ name, value }) => isNamed(rules.option, name) && !value.includes(':'));
  const hasSizes = (text: string): boolean =>
    sizesIn(text)?.values.every((one) => isSize(one) && /[SML]/.test(one)) ?? false;
  const listing = free.find(({ samples }) => samples.some(hasPairs) || samples.some(hasSizes));
  if (listing && !having(columns, 'option')[0]) assign(listing, 'option', 'guessed');
  const twins = twinsIn(columns, rows);
  const valuesIn = (group: readonly SheetRow[], at: number): number =>
    new Set(group.map(({ cells }) => textOf(cells[at])).filter((text, place) => text || place === 0)).size;
  const differing = free.filter(
    (one) =>
      isFree(one) &&
      !otherColumns.harmless.test(wordsOf(one.head)) &&
      one.samples.every(({ length }) => length <= optionLengthMax) &&
      twins.some((group) => valuesIn(group, one.at) > 1),
  );
  const named = differing.filter(({ head }) => wordsOf(head).split(' ').some(namesSizeOrColour));
  const apart = differing.filter(
    ({ at }) => twins.filter((one) => valuesIn(one, at) === one.length).length * 2 > twins.length,
  );
  // Ids, dates and addresses differ too, but they have digits.
  const likely =
    apart.find(({ head }) => optionWords.test(head) && !/\bid\b/i.test(wordsOf(head))) ??
    apart.find(({ samples }) => samples.every((text) => /^(?:\p{L}[^\d/]*|\dX[SL])$/u.test(text)));
  for (const one of named[0] || !likely ? named : [likely]) assign(one, 'option', 'guessed');
}

/** The groups of rows that belong to one product, and that no option tells apart yet. */
function twinsIn(columns: Columns, rows: readonly SheetRow[]): SheetRow[][] {
  const cellsOf = ({ cells }: SheetRow, field: FileField): string =>
    having(columns, field)
      .map(({ at }) => textOf(cells[at]))
      .join('\n');
  let title = '';
  const groups = groupBy(rows, (row) => {
    title = cellsOf(row, 'title') || title;
    return cellsOf(row, 'price') && `${cellsOf(row, 'parent') || title}\n${cellsOf(row, 'option')}`;
  });
  groups.delete('');
  return [...groups.values()].filter(({ length }) => length > 1);
}
