import { CsvParser, namedHeaderAt, separatorLine, separatorOf, type Headings } from '@floodgate/contracts/tables';
import type { Sheet, SheetRow } from './sheet.js';

/** Reads a table that was saved as text, with any of the usual separators. */
export function readTable(text: string, name: string, headings?: Headings<string>): Sheet {
  const separator = separatorOf(text, headings && ((rows) => namedHeaderAt(headings, { rows })));
  const rows = new CsvParser(separator, Infinity).push(text.replace(separatorLine, ''), true).map(
    // The preview shows a stray quote, as in `"Best" tea`, as part of the text.
    (row, at): SheetRow => ({ number: at + 1, cells: 'error' in row ? row.text.split(separator) : row.cells }),
  );
  return { name, rows: rows.filter(isFilled), units: [], hidden: [] };
}

export const isFilled = ({ cells }: SheetRow): boolean =>
  cells.some((cell) => typeof cell === 'number' || /[^\s,;|]/.test(cell));
