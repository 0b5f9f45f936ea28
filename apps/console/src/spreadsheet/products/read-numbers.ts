import { currencyDecimals, readInteger, type Cell } from '@floodgate/contracts/tables';
import { currenciesIn } from './currency.js';
import type { ReportError } from './error-kind.js';
import { readNumber, type DecimalMark, type ReadNumber } from './number-text.js';
import { textOf, type ProductRow } from './product-rows.js';

/** What holds for the whole list. An absent answer is still asked for. */
export interface Rules {
  /** Null: nothing says it yet. */
  currency: string | null;
  /** The merchant's answer to what `1.000` means. Null: the other numbers decide. */
  mark: DecimalMark | null;
  /** The units of each item for which the file has none. */
  quota: number | null;
  /** What a word behind a number multiplies it by: 24 for `箱`. */
  factors?: Readonly<Record<string, number>>;
  /** Whether prices with more decimals than their currency are rounded. */
  isRounded?: boolean;
  /** Whether the price 0 is meant. */
  isFree?: boolean;
  /** The tax rate of the products without their own, as the merchant has typed it. */
  taxRate?: string;
  /** The limit per buyer of the products without their own, as the merchant has typed it. */
  productLimit?: string;
}

type NumberField = 'price' | 'listPrice' | 'quota' | 'perAccount' | 'variantLimit';

/** A cell whose meaning only the merchant knows. One answer counts for all cells with the same `about` and `word`. */
export interface Doubt {
  about: 'mark' | 'word' | 'rounding' | 'free';
  row: number;
  field: NumberField;
  cell: Cell;
  /** The text behind the number. */
  word: string;
  /** The decimal mark of the list, if it is known. */
  mark: DecimalMark | null;
}

/** What the reading of a number needs to know about the whole list. */
export interface NumberList {
  rules: Rules;
  /** The decimal mark that the numbers show. */
  shownMark: DecimalMark | null;
  doubts: Doubt[];
}

/** These words are numerals, so they have one meaning. */
export const numerals = new Map(Object.entries({ 百: 100, 千: 1_000, 万: 10_000, 萬: 10_000 }));
/** What other words often mean. */
export const usualFactors = new Map(
  Object.entries({
    k: 1_000,
    tsd: 1_000,
    w: 10_000,
    m: 1_000_000,
    mio: 1_000_000,
    dozen: 12,
    doz: 12,
    dutzend: 12,
    打: 12,
  }),
);
const pieces =
  /\s*(?:(?<![a-z])(?:pcs?|pieces?|units?|items?|ea|each|x|stück|stk|st|szt|uds?|pz|шт)\.?|[件个個只台份张本枚点개])$/iu;
/** What people write for "no old price" and "no limit". */
const nothing = /^(?:[-–—/]+|n\/?a|none|no|no limit|unlimited|keine?s?|无|無|不限购?|なし)?$/i;

export const decimalsOf = (currency: string | null): number => currencyDecimals.get(currency ?? '') ?? 2;
export const isPrice = (field: NumberField): boolean => field === 'price' || field === 'listPrice';

/** Splits `1.5万件` into `1.5` and `万`. A price keeps its currency. */
function split(cell: Cell, field: NumberField): { number: Cell; word: string } {
  if (typeof cell === 'number' || /^\d+(?:[.,]\d\d)?$/.test(cell)) return { number: cell, word: '' };
  const text = textOf(cell).normalize('NFKC');
  const [, number = text, word = ''] = isPrice(field)
    ? (/^(.*\d)\s*([kw百千万萬])[元円]?$/iu.exec(text) ?? [])
    : (/^(.*?\d)\s*(\p{L}{0,20})\.?$/u.exec(text.replace(pieces, '')) ?? []);
  // Spreadsheets also write 12 as `1.2E+1`.
  return { number: (isPrice(field) ? null : readInteger(number)) ?? number, word: word.toLowerCase() };
}

/** What a cell means, if its word multiplies it by `factor`. */
export function readAs(
  { cell, field }: Pick<Doubt, 'cell' | 'field'>,
  { currency, mark }: Pick<Rules, 'currency' | 'mark'>,
  factor: number,
): ReadNumber {
  // A power of ten only moves the decimal mark, so `1.5万` is a whole number.
  const shift = Number.isInteger(Math.log10(factor)) ? Math.log10(factor) : 0;
  const read = readNumber(split(cell, field).number, (isPrice(field) ? decimalsOf(currency) : 0) + shift, mark);
  return typeof read === 'string' ? read : { ...read, value: read.value * (factor / 10 ** shift) };
}

/** Undefined: the merchant has not said it yet. */
export const factorOf = (word: string, { factors = {} }: Rules): number | undefined =>
  word === '' ? 1 : Object.hasOwn(factors, word) ? factors[word] : numerals.get(word);

function readCell(row: ProductRow, field: NumberField, list: NumberList, error: ReportError): number | null {
  const { rules, shownMark } = list;
  const cell = row.values[field] ?? '';
  const { word } = split(cell, field);
  const doubt = (about: Doubt['about']): void =>
    void list.doubts.push({ about, row: row.number, field, cell, word, mark: shownMark ?? rules.mark });
  const factor = factorOf(word, rules);
  const readWith = (mark: DecimalMark | null) =>
    readAs({ cell, field }, { currency: rules.currency, mark }, factor ?? 1);
  let read = readWith(shownMark);
  if (read === 'no-number') return error(field, read);
  if (word !== '') doubt('word');
  if (factor === undefined) return error(field, 'asked');
  if (read === 'ambiguous') doubt('mark');
  if (read === 'ambiguous') read = readWith(rules.mark);
  if (typeof read === 'string') return error(field, 'asked');
  if (read.isRounded && !isPrice(field)) return error(field, 'no-number');
  if (read.isRounded) doubt('rounding');
  if (read.isRounded && !rules.isRounded) return error(field, rules.isRounded === undefined ? 'asked' : 'too-precise');
  if (read.value > 0 || field !== 'price') return read.value;
  doubt('free');
  return rules.isFree ? 0 : error(field, rules.isFree === undefined ? 'asked' : 'free');
}

export function readPrice(
  row: ProductRow,
  field: 'price' | 'listPrice',
  list: NumberList,
  error: ReportError,
): number | null {
  const text = textOf(row.values[field]);
  const { currency } = list.rules;
  if (field === 'listPrice' && nothing.test(text)) return null;
  if (text === '') return error(field, row.isShifted ? 'shifted' : 'missing');
  const named = row.currencies?.[field] ?? currenciesIn(row.values[field] ?? '');
  if (currency !== null && named.length > 0 && !named.includes(currency))
    return error(field, 'other-currency', named[0]);
  const unclear = row.unclear?.[field];
  if (unclear) return error(field, unclear);
  const amount = readCell(row, field, list, error);
  return amount === 0 && field === 'listPrice' ? null : amount;
}

/** `-11`, `-11.000` or `-3 pcs`. Which mark separates the decimals makes no difference. */
const isNegative = (text: string): boolean =>
  /^[-−]\d/.test(text) && readNumber(split(text.slice(1), 'quota').number, 0, null) !== 'no-number';

/** `12`, `12 pcs` or `1万`. */
export function readCount(
  row: ProductRow,
  field: 'quota' | 'perAccount' | 'variantLimit',
  list: NumberList,
  error: ReportError,
): number | null {
  const text = textOf(row.values[field]);
  const { quota } = list.rules;
  if (field !== 'quota' && nothing.test(text)) return null;
  const unclear = row.unclear?.[field];
  if (unclear) return error(field, unclear);
  // Shops count below zero when they have sold more than they had.
  if (field === 'quota' && isNegative(text)) return error(field, 'below-zero') ?? 0;
  if (text === '') return row.isShifted || quota === null ? error(field, row.isShifted ? 'shifted' : 'missing') : quota;
  const count = readCell(row, field, list, error);
  return count === 0 && field !== 'quota' ? null : count;
}
