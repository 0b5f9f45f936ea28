import { RowSplitter, separatorLine, separators } from '@floodgate/contracts/tables';
import { encodingOf } from './encoding.js';
import type { Encoding, Sheet, SheetRow } from './sheet.js';

/** So many characters show which separator a file has. */
const startCharacters = 50_000;

/** Reads a table that was saved as text, with any of the usual separators. */
export function readTable(text: string, name: string): Sheet {
  const hint = separatorLine.exec(text);
  const lines = (hint ? text.slice(hint[0].length) : text).replaceAll(/\r\n?/g, '\n');
  const separator = hint?.[1] ?? separatorOf(lines);
  const plain = lines.split('\n');
  const rows = new RowSplitter(separator).push(lines, true).map(
    // A quote in the middle of a text, as in `"Best" tea`, is a part of the text.
    (row, at): SheetRow => ({
      number: at + 1,
      cells: 'error' in row ? (plain[row.line - 1] ?? '').split(separator) : row.cells,
    }),
  );
  return { name, rows: rows.filter(isFilled), units: [], hidden: [] };
}

export const isFilled = ({ cells }: SheetRow): boolean =>
  cells.some((cell) => typeof cell === 'number' || /[^\s,;|]/.test(cell));

/** The right separator splits most rows into the same number of cells. A decimal comma does this for fewer cells. */
function separatorOf(text: string): string {
  const start = text.slice(0, startCharacters);
  const scored = separators.map((separator) => {
    const rows = new RowSplitter(separator).push(start, start.length === text.length);
    const widths = rows.flatMap((row) => ('cells' in row && row.cells.some(Boolean) ? row.cells.length : []));
    const shareOf = (width: number): number => widths.filter((one) => one === width).length / widths.length;
    const best = Math.max(0, ...[...new Set(widths)].map((width) => (width > 1 ? width * shareOf(width) : 0)));
    return { separator, best };
  });
  return scored.reduce((best, one) => (one.best > best.best ? one : best)).separator;
}

/** Decodes a text file. Without a given encoding, takes the one that its bytes show. */
export function decodeText(bytes: Uint8Array, given?: Encoding): { text: string; encoding: Encoding } {
  const encoding = given ?? encodingOf(bytes);
  const text = new TextDecoder(encoding).decode(bytes);
  // Old tills end a file with the character that ended files in DOS.
  return { text: text.endsWith('\u001A') ? text.slice(0, -1) : text, encoding };
}
