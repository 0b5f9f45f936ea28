import { reviewColumns, type Review } from '../review/other-columns.js';
import type { Cell, Sheet, SheetRow, Workbook } from '../sheet.js';
import { findHeader, headerAt, rowsAboveMax, scoreOf, type Header } from './header.js';
import { joinHeadings } from './heading-rows.js';
import type { Layout } from './layout.js';
import { joinSheets, listSheets, notesOf } from './sheets.js';

/** A file, and what the merchant has said about it. It is stored as JSON, so that it survives a reload. */
export interface OpenedFile<Field extends string> {
  name: string;
  workbook: Workbook;
  /** The position of the sheet that is read, or of the first one. */
  sheet: number;
  /** The positions of the sheets that the merchant has chosen. Absent or empty: none yet. */
  chosen?: readonly number[];
  /** The rows of all chosen sheets, if there are several. */
  joined?: Sheet;
  header: Header<Field>;
  /** Absent: the merchant has not said it yet. */
  withoutHidden?: boolean;
  /** By column: the values whose rows are imported. */
  picks?: Readonly<Record<number, readonly string[]>>;
  /** The columns and sheets that the merchant has agreed to leave out. False: they matter, so the file must be corrected. */
  ignored?: readonly string[] | false;
  /** The answers to the questions that only this kind of list has. */
  replies?: Readonly<Record<string, string>>;
}

export const sheetOf = ({
  workbook,
  sheet,
  joined,
}: Pick<OpenedFile<string>, 'workbook' | 'sheet' | 'joined'>): Sheet => joined ?? workbook.sheets[sheet]!;

/**
 * Opens the sheet that looks most like such a list.
 * @param reshape gives a sheet one row for each entry
 */
export function openWorkbook<Field extends string>(
  layout: Layout<Field>,
  name: string,
  source: Workbook,
  reshape = (sheet: Sheet): Sheet => sheet,
): OpenedFile<Field> {
  const workbook = { ...source, sheets: source.sheets.map((sheet) => reshape(joinHeadings(layout, sheet))) };
  const sheet = workbook.sheets.length > 1 ? likelySheet(layout, workbook.sheets) : 0;
  return { name, workbook, sheet, header: findHeader(layout, sheetOf({ workbook, sheet })) };
}

/** Reads these sheets as one list. Answers about the rows and columns of other sheets do not count for them. */
export function withSheets<Field extends string>(
  layout: Layout<Field>,
  { name, workbook, sheet: before }: OpenedFile<Field>,
  chosen: readonly number[],
): OpenedFile<Field> {
  const sheets = workbook.sheets.filter((_, at) => chosen.includes(at));
  const sheet = chosen.length > 0 ? Math.min(...chosen) : before;
  const file = { name, workbook, sheet, chosen, ...(sheets.length > 1 && { joined: joinSheets(layout, sheets) }) };
  return { ...file, header: findHeader(layout, sheetOf(file)) };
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
  picks: {},
  ignored: [],
  header: { ...headerAt(layout, sheetOf(file), at), firstRow: file.header.firstRow && 'answered' },
});

export const missingFields = <Field extends string>({ fields, rules }: Layout<Field>, { columns }: Header<Field>) =>
  fields.filter((field) => rules[field].need === 'required' && columns[field] === undefined);

/** What a file has beside the columns of the fields. */
export interface FileReview extends Review {
  /** The positions of the sheets with such a list, if there are several. */
  lists: readonly number[];
  /** Sheets without such a list. */
  otherSheets: readonly Sheet[];
  /** Titles and notes beside the rows that may change what the rows mean. */
  notes: readonly string[];
  /** Names the unused columns, the notes and the other sheets in `ignored`. */
  ignorable: readonly string[];
}

/** A page needs the review many times, and it reads all rows. */
const reviews = new WeakMap<object, FileReview>();

export function reviewOf<Field extends string>(layout: Layout<Field>, file: OpenedFile<Field>): FileReview {
  const known = reviews.get(file);
  if (known) return known;
  const { sheets } = file.workbook;
  const lists = listSheets(layout, sheets, file.sheet);
  const otherSheets = sheets.filter((_, at) => !lists.includes(at));
  const columns = reviewColumns(layout.others, sheetOf(file), file.header, file.picks ?? {}, widthOf(file));
  const { isTerm } = layout.others;
  const notes = isTerm ? [...new Set(notesOf(sheetOf(file), file.header.at))].filter(isTerm) : [];
  const ignorable = [
    ...notes.map((note) => `note ${note}`),
    ...columns.unused.map(({ at }) => `column ${at}`),
    ...otherSheets.map(({ name }) => `sheet ${name}`),
  ];
  const review = { ...columns, lists: lists.length > 1 ? lists : [], otherSheets, notes, ignorable };
  reviews.set(file, review);
  return review;
}

/** Undefined: the merchant has not answered for all of them yet. */
export const isIgnoring = ({ ignored = [] }: Pick<OpenedFile<string>, 'ignored'>, { ignorable }: FileReview) =>
  ignored !== false && (ignorable.every((name) => ignored.includes(name)) || undefined);

export const isSheetChosen = <Field extends string>(layout: Layout<Field>, file: OpenedFile<Field>): boolean =>
  reviewOf(layout, file).lists.length === 0 || Boolean(file.chosen?.length);

/** Whether each field has its column. Only then is it clear which columns are left. */
export const hasColumns = <Field extends string>(layout: Layout<Field>, { header }: OpenedFile<Field>): boolean =>
  header.firstRow !== 'open' &&
  !header.questions.some(({ isOpen }) => isOpen) &&
  missingFields(layout, header).length === 0;

/** Whether the merchant has answered everything about sheets, columns and rows. */
export function isSettled<Field extends string>(layout: Layout<Field>, file: OpenedFile<Field>): boolean {
  if (!hasColumns(layout, file)) return false;
  const review = reviewOf(layout, file);
  return (
    isSheetChosen(layout, file) &&
    (sheetOf(file).hidden.length === 0 || file.withoutHidden !== undefined) &&
    review.filters.every(({ picked }) => picked.length > 0) &&
    isIgnoring(file, review) === true
  );
}

/** In a text file, no row is wider than the header. */
const widthOf = (file: OpenedFile<string>): number =>
  file.workbook.encoding === null ? Infinity : (sheetOf(file).rows[Math.max(0, file.header.at)]?.cells.length ?? 0);

/** A row below the header. */
export interface FieldRow<Field extends string> extends SheetRow {
  values: Partial<Record<Field, Cell>>;
  /** It has more cells than the header. A separator in a value has moved the others, so none can be trusted. */
  isShifted: boolean;
}

/** The rows below the header, with the cells of the chosen columns. Those that the merchant leaves out are not among them. */
export function fieldRows<Field extends string>(layout: Layout<Field>, file: OpenedFile<Field>): FieldRow<Field>[] {
  const { fields } = layout;
  const { at, columns } = file.header;
  const { rows, hidden } = sheetOf(file);
  const heads = rows[at]?.cells ?? [];
  const width = widthOf(file);
  const unwanted = new Set([...(file.withoutHidden ? hidden : []), ...reviewOf(layout, file).leftOut]);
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
