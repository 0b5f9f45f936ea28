import type { Cell, Sheet, SheetRow, Workbook } from '../sheet.js';
import { findHeader, headerAt, rowsAboveMax, scoreOf, type Header } from './header.js';
import type { Layout } from './layout.js';

/** A file, and what the merchant has said about it. */
export interface OpenedFile<Field extends string> {
  name: string;
  book: Workbook;
  /** The position of the chosen sheet. */
  sheet: number;
  header: Header<Field>;
  withoutHidden: boolean;
}

export const sheetOf = ({ book, sheet }: Pick<OpenedFile<string>, 'book' | 'sheet'>): Sheet => book.sheets[sheet]!;

/** @param sheet absent: the one that looks most like such a list. Others may have notes or prices of suppliers */
export function openBook<Field extends string>(
  layout: Layout<Field>,
  name: string,
  book: Workbook,
  sheet = likelySheet(layout, book.sheets),
): OpenedFile<Field> {
  return { name, book, sheet, header: findHeader(layout, sheetOf({ book, sheet })), withoutHidden: false };
}

function likelySheet<Field extends string>(layout: Layout<Field>, sheets: readonly Sheet[]): number {
  const fits = sheets.map(({ rows }) => {
    const scores = rows.slice(0, rowsAboveMax).map((row) => Math.floor(scoreOf(layout, row) / 100));
    return Math.max(0, ...scores) * 1_000 + Math.min(rows.length, 999);
  });
  return fits.indexOf(Math.max(...fits));
}

/** A column has one meaning, and a meaning has one column. @param column null: no column has the field */
export function withColumn<Field extends string>(
  layout: Layout<Field>,
  file: OpenedFile<Field>,
  field: Field,
  column: number | null,
): OpenedFile<Field> {
  const { at, answers, firstRow } = file.header;
  const next = { ...answers, [field]: column };
  // The field that had this column is asked for again.
  for (const other of layout.fields)
    if (other !== field && column !== null && next[other] === column) delete next[other];
  return { ...file, header: { ...headerAt(layout, sheetOf(file), at, next), firstRow } };
}

/** @param at the position of the header; -1: there is none */
export const withHeaderAt = <Field extends string>(
  layout: Layout<Field>,
  file: OpenedFile<Field>,
  at: number,
): OpenedFile<Field> => ({
  ...file,
  header: { ...headerAt(layout, sheetOf(file), at), firstRow: file.header.firstRow && 'answered' },
});

export const missingFields = <Field extends string>({ fields, rules }: Layout<Field>, { columns }: Header<Field>) =>
  fields.filter((field) => rules[field].need === 'required' && columns[field] === undefined);

/** Whether the merchant has answered everything about the columns. */
export const isSettled = <Field extends string>(layout: Layout<Field>, { header }: OpenedFile<Field>): boolean =>
  header.firstRow !== 'open' &&
  !header.questions.some(({ isOpen }) => isOpen) &&
  missingFields(layout, header).length === 0;

/** A row below the header. */
export interface FieldRow<Field extends string> extends SheetRow {
  values: Partial<Record<Field, Cell>>;
  /** It has more cells than the header. A separator in a value has moved the others, so none can be trusted. */
  isShifted: boolean;
}

/** The rows below the header, with the cells of the chosen columns. */
export function fieldRows<Field extends string>({ fields }: Layout<Field>, file: OpenedFile<Field>): FieldRow<Field>[] {
  const { at, columns } = file.header;
  const { rows, hidden } = sheetOf(file);
  const heads = rows[at]?.cells ?? [];
  const width = file.book.encoding === null ? Infinity : (rows[Math.max(0, at)]?.cells.length ?? 0);
  const unwanted = new Set(file.withoutHidden ? hidden : []);
  const found: FieldRow<Field>[] = [];
  let places: number[] | null = null;
  for (const row of rows.slice(at + 1)) {
    // Files that were joined from several repeat the header, perhaps in another order.
    if (heads.length > 0 && heads.every((head) => head === '' || row.cells.includes(head))) {
      places = heads.map((head, column) => (row.cells[column] === head ? column : row.cells.indexOf(head)));
      continue;
    }
    if (unwanted.has(row.number)) continue;
    const cells = places?.map((column) => row.cells[column] ?? '') ?? row.cells;
    const values: FieldRow<Field>['values'] = {};
    for (const field of fields) {
      const column = columns[field];
      if (column !== undefined) values[field] = cells[column] ?? '';
    }
    const isShifted = row.cells.length > width && row.cells.slice(width).some((cell) => String(cell).trim() !== '');
    found.push({ ...row, cells, values, isShifted });
  }
  return found;
}
