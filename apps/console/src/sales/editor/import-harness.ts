import type { Meaning } from '../../spreadsheet/columns/column.js';
import { hasTable, isConfirmed, readingOf, withMeaning, withSheets } from '../../spreadsheet/columns/opened-file.js';
import { check } from '../../spreadsheet/products/check.js';
import { termsOf } from '../../spreadsheet/products/file-rows.js';
import { replyTo } from '../../spreadsheet/products/price-terms.js';
import type { FileField } from '../../spreadsheet/products/product-columns.js';
import { productLayout, type ProductFile } from '../../spreadsheet/products/product-layout.js';
import type { Rules } from '../../spreadsheet/products/read-numbers.js';
import type { Workbook } from '../../spreadsheet/sheet.js';
import { isMapped, opened, resultOf, rowsOf, withFile } from './assortment.js';

/** By question: the heading of a column, the names of sheets or values with `+` between them, or the reply. */
export type ImportAnswers = Readonly<Record<string, string>>;
type OpenQuestion = [name: string, answer: (text: string) => ProductFile];

/** The open questions of the step "Columns". `columns` is the press that confirms guesses and unused columns. */
function openQuestions(file: ProductFile, { quota }: Partial<Rules>): OpenQuestion[] {
  const { columns, doubts, missing } = readingOf(productLayout, file);
  const positionsOf = (names: string): number[] =>
    names.split('+').map((name) => file.workbook.sheets.findIndex((sheet) => sheet.name === name));
  if (!hasTable(productLayout, file))
    return [['sheets', (names) => withSheets(productLayout, file, positionsOf(names))]];
  const open = new Map<string, OpenQuestion[1]>();
  const choose = (meaning: Meaning<FileField>) => (name: string) =>
    withMeaning(productLayout, file, columns.find(({ head }) => head === name)!.at, meaning);
  for (const field of missing) open.set(field, choose(field));
  for (const { at, head, meaning } of columns.filter(({ state }) => state === 'open'))
    if (meaning === 'rows')
      open.set(`rows ${head}`, (keys) => ({ ...file, picks: { ...file.picks, [at]: keys.split('+') } }));
    else open.set(meaning, choose(meaning));
  const reply = (key: string) => (text: string) => ({ ...file, replies: { ...file.replies, [key]: text } });
  const { prices, lists, uncounted } = termsOf(file);
  for (const doubt of prices.doubts) if (!replyTo(file, doubt)) open.set(doubt.about, reply(doubt.key));
  for (const { kind } of lists) if (!file.replies?.[kind]) open.set(kind, reply(kind));
  if (uncounted.length > 0 && !quota && !file.replies?.['units']) open.set('units', reply('units'));
  if (!isConfirmed(productLayout, file)) open.set('columns', () => ({ ...file, confirmed: doubts }));
  return [...open];
}

/** Imports a workbook as a merchant who gives these answers. The currency is euro, unless the file or `rules` names one. */
export function importWorkbook(workbook: Workbook, answers: ImportAnswers = {}, rules: Partial<Rules> = {}) {
  let assortment = opened('list', workbook);
  const asked: string[] = [];
  for (;;) {
    const next = openQuestions(assortment.file!, rules).find(([name]) => name in answers && !asked.includes(name));
    if (!next) break;
    const [name, answer] = next;
    asked.push(name);
    assortment = withFile(assortment, answer(answers[name]!));
  }
  const { currency } = assortment.rules;
  assortment = { ...assortment, rules: { ...assortment.rules, currency: currency ?? 'EUR', ...rules } };
  const rows = rowsOf(assortment);
  const checked = check(rows, assortment.rules);
  const items = [...checked.products.values()];
  const placeOf = (row: number) => rows.find(({ number }) => number === row)?.place ?? row;
  return {
    assortment,
    items,
    currency,
    asked,
    open: openQuestions(assortment.file!, rules).map(([name]) => name),
    meanings: Object.fromEntries(
      readingOf(productLayout, assortment.file!).columns.map(({ head, meaning }) => [head, meaning]),
    ),
    leftOut: checked.leftOut,
    doubts: checked.doubts,
    mayContinue: isMapped(assortment),
    result: resultOf(items),
    sold: items.map(({ title, price, quota }) => `${title} ${price.amount} × ${quota}`),
    errors: checked.errors.map(({ row, field, kind }) => `${placeOf(row)} ${field} ${kind}`),
  };
}
