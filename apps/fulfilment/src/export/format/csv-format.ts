import { protectText } from '@floodgate/contracts/tables';
import type { Cell, FileFormat } from './file-format.js';

const special = /[",;\t\r\n]|^\s|\s$/;

/** A table as RFC 4180 describes it. Without the byte-order mark, Excel reads UTF-8 as another encoding. */
export const csvFormat: FileFormat = {
  type: 'text/csv; charset=utf-8',
  rowsMax: Number.POSITIVE_INFINITY,
  textMax: Number.POSITIVE_INFINITY,
  start: (names) => `\uFEFF${csvFormat.row(names)}`,
  row: (cells) => `${cells.map(cellOf).join(',')}\r\n`,
  end: '',
  container: null,
};

function cellOf(cell: Cell): string {
  if (cell === null) return '';
  // Programs and spreadsheets of all countries read this form as a time.
  if (cell instanceof Date) return cell.toISOString().slice(0, 19).replace('T', ' ');
  if (typeof cell === 'object') return cell.digits;
  const text = protectText(cell);
  return special.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
