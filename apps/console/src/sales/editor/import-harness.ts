import {
  isIgnoring,
  isSheetChosen,
  reviewOf,
  sheetOf,
  withColumn,
  withSheets,
} from '../../spreadsheet/columns/opened-file.js';
import { check } from '../../spreadsheet/products/check.js';
import { termsOf } from '../../spreadsheet/products/file-rows.js';
import { replyTo } from '../../spreadsheet/products/price-terms.js';
import { productLayout } from '../../spreadsheet/products/product-columns.js';
import type { Rules } from '../../spreadsheet/products/read-numbers.js';
import type { Workbook } from '../../spreadsheet/sheet.js';
import { isMapped, opened, resultOf, rowsOf, withFile, type ProductFile } from './assortment.js';

/** By question: the heading of a column, the names of sheets or values with `+` between them, or the reply. */
export type ImportAnswers = Readonly<Record<string, string>>;
type OpenQuestion = [name: string, answer: (text: string) => ProductFile];

/** The open questions of the step "Columns", in the order of the page. */
function openQuestions(file: ProductFile): OpenQuestion[] {
  const review = reviewOf(productLayout, file);
  const positionsOf = (names: string): number[] =>
    names.split('+').map((name) => file.workbook.sheets.findIndex((sheet) => sheet.name === name));
  if (!isSheetChosen(productLayout, file))
    return [['sheets', (names) => withSheets(productLayout, file, positionsOf(names))]];
  const heads = sheetOf(file).rows[file.header.at]?.cells ?? [];
  const columns = file.header.questions.filter(({ isOpen }) => isOpen);
  if (columns.length > 0)
    return columns.map(({ field }) => [field, (head) => withColumn(productLayout, file, field, heads.indexOf(head))]);
  const open: OpenQuestion[] = [];
  for (const { column, picked } of review.filters)
    if (picked.length === 0)
      open.push([
        `rows ${column.head}`,
        (keys) => ({ ...file, picks: { ...file.picks, [column.at]: keys.split('+') } }),
      ]);
  if (!isIgnoring(file, review)) open.push(['unused', () => ({ ...file, ignored: review.ignorable })]);
  const reply = (key: string) => (text: string) => ({ ...file, replies: { ...file.replies, [key]: text } });
  const { prices, lists } = termsOf(file);
  for (const doubt of prices.doubts) if (!replyTo(file, doubt)) open.push([doubt.about, reply(doubt.key)]);
  for (const { kind } of lists) if (!file.replies?.[kind]) open.push([kind, reply(kind)]);
  return open;
}

/** Imports a workbook as a merchant who gives these answers. The currency is euro, unless the file or `rules` names one. */
export function importWorkbook(workbook: Workbook, answers: ImportAnswers = {}, rules: Partial<Rules> = {}) {
  let assortment = opened('list', workbook);
  const asked: string[] = [];
  for (;;) {
    const next = openQuestions(assortment.file!).find(([name]) => name in answers && !asked.includes(name));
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
    open: openQuestions(assortment.file!).map(([name]) => name),
    mayContinue: isMapped(assortment),
    result: resultOf(items),
    sold: items.map(({ title, price, quota }) => `${title} ${price.amount} × ${quota}`),
    errors: checked.errors.map(({ row, field, kind }) => `${placeOf(row)} ${field} ${kind}`),
  };
}
