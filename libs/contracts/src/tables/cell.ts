import { normalized } from '../normalized.js';
import { withoutBlanks } from '../without-blanks.js';
import { isProtected } from './protected-text.js';

/** A number is a number only if the cell gives it no form of its own: `00010001` is text. */
export type Cell = string | number;

export interface TableRow<Content extends Cell = Cell> {
  /** Counts from 1. */
  number: number;
  cells: readonly Content[];
}

export const isBlank = (cells: readonly string[]): boolean => cells.every((cell) => cell.trim() === '');

/** Matches most values. These have nothing to remove. */
const plain = /^[\w-]+$/;
/**
 * Zero-width blanks, soft hyphens and marks of the writing direction, which are copied from web pages and chats. Exports
 * with columns of a fixed width fill them with zero bytes.
 */
const unseen = /[\0\u00AD\u200B\u200E\u200F\u202A-\u202E\u2060-\u2064\u2066-\u2069\uFEFF]/g;

/**
 * The text of a cell without characters that nobody sees, without surrounding blanks, and without the marks with which
 * exports and spreadsheets keep text from becoming a number or a formula: `'=O'Neil`, `="0012"` and `'0012`.
 */
export function cellText(cell: string): string {
  if (plain.test(cell)) return cell;
  const text = visible(cell);
  if (isProtected(text)) return text.slice(1);
  // After a space or the byte-order mark of a joined file, as in `1, "A1"`, the CSV parser leaves the quotes in the cell.
  if (/^[ \uFEFF]+"/.test(cell)) return /^"([^"]*)"$/.exec(text)?.[1] ?? text;
  return /^="([^"]*)"$/.exec(text)?.[1] ?? (/^'[^']*$/.test(text) ? text.slice(1) : text);
}

/** Whether an export has written this cell as text. So no spreadsheet has damaged it, whatever it looks like. */
export const isMarkedText = (cell: string): boolean => cell.includes("'") && isProtected(visible(cell));

const visible = (cell: string): string => withoutBlanks(cell.replaceAll(unseen, ''));

/**
 * Reads a cell with an integer, and returns its digits, or null if it has another value. Spreadsheets also write 12 as
 * `12.0`, `1.2E+1` or with full-width digits. `1.000` and `1,000` are refused: they mean one or a thousand, depending on
 * the country.
 */
export function readInteger(cell: string): string | null {
  const text = normalized(cellText(cell), 'NFKC');
  if (text === '' || /^\d{1,15}$/.test(text)) return text;
  const value = Number(text.replace(',', '.'));
  return /^\d+(?:[.,]0|(?:[.,]\d+)?E\+?\d{1,2})$/i.test(text) && Number.isSafeInteger(value) ? String(value) : null;
}
