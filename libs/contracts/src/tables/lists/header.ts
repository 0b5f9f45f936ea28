import type { Cell, TableRow } from '../cell.js';
import { hasWord, headingOf, headingsIn, type Headings } from './headings.js';

interface Table {
  rows: readonly TableRow[];
}

export interface Header {
  /** The position of the header in `rows`; -1 if the sheet has none. */
  at: number;
  /** Set if only the merchant knows whether the first row has headings or values. */
  firstRow?: 'open' | 'answered' | undefined;
}

/** The header is one of the first rows with text. Titles and notes may be above it. */
export const rowsAboveMax = 20;

/** The position of the row with the most known headings; -1 if no row has one. */
export function namedHeaderAt<Field extends string>(known: Headings<Field>, { rows }: Table): number {
  const scores = rows.slice(0, rowsAboveMax).map((row) => scoreOf(known, row));
  const best = Math.max(0, ...scores);
  return best > 0 ? scores.indexOf(best) : -1;
}

export function findHeader<Field extends string>(known: Headings<Field>, sheet: Table): Header {
  const first = sheet.rows.slice(0, rowsAboveMax);
  const named = namedHeaderAt(known, sheet);
  if (named >= 0) return { at: named };
  // In an unknown language, the header is the first row with words in most columns.
  const width = Math.max(2, ...first.map(({ cells }) => cells.filter((cell) => cell !== '').length * 0.8));
  const at = first.findIndex(({ cells }) => cells.filter(isWord).length >= width && !cells.some(isValue));
  if (at >= 0) return { at };
  const [one, two = one] = first.map(({ cells }) => cells.map(formOf).join());
  const hasValues = first[0]?.cells.some(isValue) && one === two;
  return { at: -1, firstRow: hasValues ? undefined : 'open' };
}

const isValue = (cell: Cell): boolean => /[\d@]/.test(String(cell));
const isWord = (cell: Cell): boolean => cell !== '' && !isValue(cell);
/** The signs between letters and digits, and whether there is a digit. Values in a list have the same form. */
const formOf = (cell: Cell): string =>
  String(cell).includes('@')
    ? '@'
    : `${isValue(cell)} ${String(cell)
        .trim()
        .replaceAll(/[\p{L}\d]+/gu, 'x')}`;

/** How much a row looks like the header. 0: it has no known heading, or only one beside numbers, as a value can have. */
export function scoreOf<Field extends string>({ fields, rules }: Headings<Field>, { cells }: TableRow): number {
  const headings = cells.map(headingOf);
  const named = fields.filter((field) =>
    headingsIn(rules[field].headings).some((name) => headings.includes(name)),
  ).length;
  if (named === 0 || (named === 1 && cells.some((cell) => /^[\d.,]+$/.test(String(cell))))) return 0;
  const hinted = fields.filter((field) => cells.some((cell) => hasWord(rules[field], cell))).length;
  // A title may be a heading too: "Codes" above "Code;Value". Among wider rows, the first one wins.
  return named * 100 + hinted * 10 + Math.min(2, cells.filter(isWord).length);
}
