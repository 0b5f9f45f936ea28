import { wordsOf } from '@floodgate/contracts/tables';
import type { Column } from '../columns/column.js';
import { taxWords } from './product-columns.js';

const amountWords = /in[ck]l|ex[ck]l|price|preis|amount|betrag|total|[额价]/i;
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

/** Whether an ignored column says that products are taxed in a special way. @param cells all of its values, including blanks */
export function looksLikeTax({ head, samples }: Column<string>, cells: readonly string[]): boolean {
  if (![head, wordsOf(head)].some((text) => taxWords.test(text)) || amountWords.test(head)) return false;
  const classes = new Set(cells.map((text) => (usualClass.test(text) ? '' : text.toLowerCase())));
  return classes.size > 1 || /[%％]/.test(head) || samples.some((text) => reduced.test(text));
}
