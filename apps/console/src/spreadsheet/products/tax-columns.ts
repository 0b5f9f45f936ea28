import { assign, isFree, type Column } from '../columns/column.js';
import { wordsOf } from '../columns/layout.js';
import type { FileField } from './product-columns.js';

/** Rates that occur together in one country, the standard rate first. They tell rates from other small numbers. */
const rateSets = [
  [19, 7, 9, 5],
  [20, 13, 10, 5.5, 5, 2.1],
  [21, 12, 10, 9, 6, 4],
  [22, 10, 9.5, 5, 4],
  [23, 13.5, 13, 9, 8, 6, 5],
  [24, 13, 9, 6],
  [25, 15, 12, 6],
  [25.5, 14, 13.5, 10],
  [27, 18, 5],
  [17, 14, 8, 3],
  [8.1, 3.8, 2.6],
  [7.7, 3.7, 2.5],
  [13, 9, 6, 3, 1],
];
const rateMax = 30;

const taxWords = /tax(?!onom)|(?<![a-z])(?:vat|[gh]st|ust|tva|iva|btw|moms)(?![a-z])|mwst|steuer|[税稅]/i;
const amountWords = /in[ck]l|ex[ck]l|price|preis|amount|betrag|total|[额价]/i;
const classWords = /code|class|klasse|schlüssel|rule|group|gruppe|status|\bid\b|[号类]|编码/i;
const otherNumberWords =
  /discount|\boff\b|margin|markup|commission|cost|stock|qty|quantity|size|grams|days|alcohol|abv|rabatt|marge|provision|bestand|menge|größe|alkohol|[折量]|佣金|利|成本|库存/i;
const exempt = /^(?:(?:tax.)?exempt|tax.free|zero.rated?|steuerfrei|免税|零税率)$/i;
const reduced = /reduc|zero|exempt|ermäßigt|reduziert|steuerfrei|免税|[低零]税率/i;
/** Classes that mean the same as an empty cell. */
const usualClass = /^(?:parent|standard.*|default.*|taxable.*|normal.*)?$/i;

/** Strips a rate's label and padding: `Standard (19.00 %)` becomes `19%`, and `19.0000` becomes `19`. */
export function plainRate(cell: string): string {
  const text = cell.normalize('NFKC');
  if (exempt.test(text)) return '0%';
  const percent = /^(?:\D*[^\d.,-])?(\d+(?:[.,]\d+)?)\s*%\D*$/.exec(text)?.[1];
  const digits = percent ?? /^\d+[.,]\d+$/.exec(text)?.[0];
  return digits ? `${Number(digits.replace(',', '.'))}${percent ? '%' : ''}` : text;
}

/** The distinct percentages in a column, or none if a cell is not a plausible rate. */
function ratesIn({ samples, head }: Column<string>): number[] {
  const texts = samples.filter((text) => text !== head).map(plainRate);
  if (!texts.every((text) => /^[\d.]+%?$/.test(text))) return [];
  const scale = texts.every((text) => text === '0%' || Number(text) < 1) ? 100 : 1;
  const rates = texts.map((text) => Number((Number.parseFloat(text) * scale).toFixed(3)));
  return rates.every((rate) => rate <= rateMax) ? [...new Set(rates)] : [];
}

const setsWith = (rates: readonly number[]): number[][] =>
  rateSets.filter((set) => rates.every((rate) => rate === 0 || set.includes(rate)));
const hasPercentSign = ({ head, samples }: Column<string>): boolean =>
  [head, ...samples].some((text) => /[%％]/.test(text));
const isAboutTax = ({ head }: Column<string>): boolean =>
  (taxWords.test(head) || taxWords.test(wordsOf(head))) && !amountWords.test(head);

/** Finds the rates under a vague heading such as `Tax`, which could also hold amounts, flags or the IDs of tax classes. */
export function findTaxRates(columns: readonly Column<FileField>[]): void {
  if (columns.some(({ meaning }) => meaning === 'taxRate')) return;
  for (const column of columns.filter((one) => isFree(one) && isAboutTax(one))) {
    const rates = ratesIn(column);
    if (rates.length === 0) continue;
    if (hasPercentSign(column) && !/\d\s*[%％]/.test(column.head)) return assign(column, 'taxRate', 'known');
    const highest = Math.max(...rates);
    if (classWords.test(wordsOf(column.head)) || highest < 5 || setsWith(rates).length === 0) continue;
    // `19.00` could be an amount, so the merchant confirms it.
    const mayBeAmounts = column.samples.some((text) => /^[1-9]\d*[.,]\d\d$/.test(text));
    return assign(column, 'taxRate', mayBeAmounts ? 'guessed' : 'known');
  }
}

/** Whether an ignored column seems to say how products are taxed. @param cells all of its values, including blanks */
export function looksLikeTax(column: Column<string>, cells: readonly string[]): boolean {
  const { head, samples } = column;
  const rates = ratesIn(column);
  if (isAboutTax(column)) {
    const classes = new Set(cells.map((text) => (usualClass.test(text) ? '' : text.toLowerCase())));
    const hasRate = rates.some((rate) => rate > 1) && !classWords.test(wordsOf(head));
    return classes.size > 1 || hasRate || hasPercentSign(column) || samples.some((text) => reduced.test(text));
  }
  if (rates.length === 0 || amountWords.test(head) || otherNumberWords.test(head)) return false;
  // `20% wool` is not a rate, but `20% VAT` is.
  if (samples.some((text) => /\p{L}/u.test(text)))
    return samples.some((text) => taxWords.test(text) || reduced.test(text));
  if (hasPercentSign(column)) return rates.some((rate) => rate > 0);
  const isDistinctive = rates.length > 1 || samples.every((text) => /[.,]/.test(text));
  return isDistinctive && setsWith(rates).some(([standard]) => rates.includes(standard!));
}
