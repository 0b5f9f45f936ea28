import { fieldRows, sheetOf, type FieldRow, type OpenedFile } from '../columns/opened-file.js';
import type { Cell } from '../sheet.js';
import { commonMark } from './check.js';
import type { ErrorKind } from './error-kind.js';
import type { DecimalMark } from './number-text.js';
import { listDoubts, splitLists, withNamedOptions, type ListDoubt } from './option-lists.js';
import { plainText } from './plain-text.js';
import { priceTermsOf, Pricing, replyTo, type PriceTerms } from './price-terms.js';
import { optionFields, productLayout, type Field } from './product-columns.js';
import { textOf, type ProductRow } from './product-rows.js';
import type { Rules } from './read-numbers.js';
import { withoutDittos } from './table-marks.js';

type ProductFile = OpenedFile<Field>;

/** A heading can have the word that belongs to each number below it: `库存(万件)`, `Qty (boxes)`. */
const wordInHeading = /[(（](?:in )?([千万萬][元件个]?|k|箱|打|box(?:es)?|cases?|cartons?|kartons?|dozen)[)）]/i;

/** What a file of products says beside its cells, and the questions about it. */
export interface FileTerms {
  rows: readonly FieldRow<Field>[];
  prices: PriceTerms;
  lists: readonly ListDoubt[];
}

/** A page needs the terms many times, and they depend on all rows. */
const knownTerms = new WeakMap<ProductFile, FileTerms>();

export function termsOf(file: ProductFile): FileTerms {
  const known = knownTerms.get(file);
  if (known) return known;
  const rows = withoutDittos(fieldRows(productLayout, file));
  const lists = hasOptions(file) ? listDoubts(withNamedOptions(rows), isExport(file)) : [];
  const terms = { rows, lists, prices: priceTermsOf(file) };
  knownTerms.set(file, terms);
  return terms;
}

/** Whether the merchant has answered each question about prices and lists of sizes. */
export function hasReplies(file: ProductFile): boolean {
  const { prices, lists } = termsOf(file);
  return prices.doubts.every((doubt) => replyTo(file, doubt)) && lists.every(({ kind }) => file.replies?.[kind]);
}

const percentOf = (cell: Cell | undefined): number =>
  Math.round(Number(textOf(cell).replace(',', '.')) * 100_000) / 1_000;
/** Rates of VAT are between 2 % and 30 %. */
const isFraction = (cell: Cell | undefined): boolean =>
  cell !== undefined && percentOf(cell) >= 2 && percentOf(cell) <= 30;
const isExport = (file: ProductFile): boolean => sheetOf(file).known !== undefined;
const hasOptions = ({ header }: ProductFile): boolean => optionFields.some((field) => field in header.columns);

/** The rows below the header, one for each item, with the columns and answers that the merchant has chosen. */
export function productRows(file: ProductFile, rules: Rules): readonly ProductRow[] {
  const { at, columns } = file.header;
  const { rows, prices } = termsOf(file);
  const headOf = (field: Field): string => textOf(sheetOf(file).rows[at]?.cells[columns[field] ?? -1]);
  const names = optionFields.map(headOf);
  const words = (['price', 'listPrice', 'quota'] as const).flatMap((field) => {
    const word = wordInHeading.exec(headOf(field))?.[1];
    return word ? [[field, word] as const] : [];
  });
  // Spreadsheets store 19 % as 0.19, and write it so into text files.
  const hasFractions =
    !/[%％]/.test(headOf('taxRate')) && rows.every(({ values }) => !(percentOf(values.taxRate) >= 100));
  let shown: { mark: DecimalMark | null } | undefined;
  const pricing = new Pricing(file, prices, rules, () => (shown ??= { mark: commonMark(rows, rules.currency) }).mark);
  const read = rows.map((source) => {
    const values = { ...source.values };
    for (const [field, word] of words)
      if (/\d$/.test(textOf(values[field]))) values[field] = textOf(values[field]) + word;
    if (typeof values.description === 'string') values.description = plainText(values.description);
    if (hasFractions && isFraction(values.taxRate)) values.taxRate = `${percentOf(values.taxRate)}%`;
    if (pricing.isRegular(source)) Object.assign(values, { price: values.listPrice ?? '', listPrice: '' });
    if (source.isShifted) Object.assign(values, { price: '', quota: '' });
    return rowOf({ ...source, values, optionNames: source.optionNames ?? names }, file, pricing);
  });
  if (!hasOptions(file)) return read;
  return splitLists(isExport(file) ? read : withNamedOptions(read), isExport(file), file.replies ?? {});
}

function rowOf(source: FieldRow<Field>, { header }: ProductFile, pricing: Pricing): ProductRow {
  const { number, place, values, optionNames = [], isShifted } = source;
  const currencies: Partial<Record<Field, readonly string[]>> = {};
  const unclear: Partial<Record<Field, ErrorKind>> = {};
  for (const field of ['price', 'listPrice'] as const) {
    if (values[field] === undefined) continue;
    currencies[field] = pricing.currenciesOf(source, field) ?? [];
    const price = pricing.priceOf(source, field);
    values[field] = price.cell;
    if (price.unclear) unclear[field] = price.unclear;
  }
  const isShared = (field: Field): boolean => source.shared?.includes(header.columns[field] ?? NaN) ?? false;
  // Units in a merged cell may be those of each row, or of all together.
  if (isShared('quota')) unclear.quota = 'shared';
  if (isShared('skuId') && textOf(values.skuId) !== '') {
    const own = optionFields.filter((field) => !isShared(field)).map((field) => textOf(values[field]));
    // A sum below the table has no title, and is known by its first cell.
    if (textOf(values.title) !== '') values.skuId = [textOf(values.skuId), ...own].filter(Boolean).join('-');
  }
  return { number, place, values, optionNames, isShifted, currencies, unclear };
}
