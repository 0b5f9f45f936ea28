import { columnName, findHeader, headingOf, namedHeaderAt } from '@floodgate/contracts/tables';
import { placeOf, type Sheet, type SheetRow } from '../sheet.js';
import type { Layout } from './layout.js';
import { fieldColumns, matchColumns } from './match-columns.js';

/** The positions of the sheets that have such a list. The sheet that is being read is always one of them. */
export function listSheets<Field extends string>(
  layout: Layout<Field>,
  sheets: readonly Sheet[],
  read: number,
): number[] {
  if (sheets.length === 1) return [read];
  const headers = sheets.map((sheet) => namedHeaderAt(layout, sheet));
  // If no sheet has known headings, each may be the list.
  const isUnknown = headers.every((at) => at < 0);
  return sheets.flatMap(({ rows }, at) => {
    const header = headers[at]!;
    return at === read || isUnknown || (header >= 0 && rows.length > header + 1) ? [at] : [];
  });
}

/** What a heading has beside its name, such as the currency in `Price (EUR)`. */
const remarkOf = (head: string): string => columnName(head).replace(headingOf(head), '');

/** The titles above a table, and the rows with a single text within it or below it. */
export function notesOf({ rows, notes = [] }: Sheet, headerAt: number): string[] {
  const isNote = ({ cells }: SheetRow, at: number): boolean =>
    at < headerAt || (at > headerAt && cells.findIndex(Boolean) === cells.findLastIndex(Boolean));
  return [...notes, ...rows.filter(isNote).map(({ cells }) => cells.filter(Boolean).join(' '))];
}

/** One sheet with the rows of several. Columns with the same heading, or certainly the same meaning, become one. */
export function joinSheets<Field extends string>(layout: Layout<Field>, sheets: readonly Sheet[]): Sheet {
  const columns: { head: string; meaning: string | undefined }[] = [];
  const rows: SheetRow[] = [];
  const hidden: number[] = [];
  const notes: string[] = [];
  const allUnits = [...new Set(sheets.flatMap((sheet) => sheet.units))];
  const hasOneUnit = allUnits.length <= 1;
  for (const sheet of sheets) {
    const header = findHeader(layout, sheet);
    const found = fieldColumns(layout, matchColumns(layout, sheet, header.at));
    const below = sheet.rows.slice(header.at + 1);
    const width = below.reduce((most, { cells }) => Math.max(most, cells.length), 0);
    const taken = new Set<number>();
    const targets = Array.from({ length: width }, (_, at) => {
      const head = String(sheet.rows[header.at]?.cells[at] ?? '');
      const field = layout.fields.find((one) => found[one] === at && !layout.rules[one].isRepeated);
      const meaning = field && `${field} ${layout.rules[field].isCostly ? remarkOf(head) : ''}`;
      const same = columns.findIndex(
        (column, target) =>
          !taken.has(target) &&
          (columnName(column.head) === columnName(head) || (meaning && column.meaning === meaning)),
      );
      const target = same >= 0 ? same : columns.push({ head, meaning }) - 1;
      taken.add(target);
      return target;
    });
    const sources = columns.map((_, target) => targets.indexOf(target));
    const wasHidden = new Set(sheet.hidden);
    // Each sheet can have another currency in its number formats.
    const units = Object.fromEntries(targets.map((_, at) => [at, sheet.units[0] ?? '']));
    for (const row of below) {
      const number = rows.length + 2;
      if (wasHidden.has(row.number)) hidden.push(number);
      rows.push({
        ...moved(hasOneUnit ? row : { units, ...row }, sources),
        number,
        place: `${sheet.name} ${placeOf(row)}`,
      });
    }
    notes.push(...notesOf({ ...sheet, rows: sheet.rows.slice(0, header.at + 1) }, header.at));
  }
  const hasHeadings = columns.some(({ head }) => head !== '');
  return {
    name: sheets.map(({ name }) => name).join(', '),
    rows: hasHeadings ? [{ number: 1, cells: columns.map(({ head }) => head) }, ...rows] : rows,
    units: allUnits,
    sizes: [...new Set(sheets.flatMap(({ sizes = [] }) => sizes))],
    sums: [...new Set(sheets.flatMap(({ sums = [] }) => sums))],
    hidden,
    notes,
  };
}

/** A row with other columns. @param sources for each new column, the old one; -1 leaves it empty */
export function moved(row: SheetRow, sources: readonly number[]): SheetRow {
  const { cells, shared, units } = row;
  return {
    ...row,
    cells: sources.map((source) => cells[source] ?? ''),
    ...(shared && { shared: shared.map((source) => sources.indexOf(source)) }),
    ...(units && { units: Object.fromEntries(sources.map((source, at) => [at, units[source] ?? ''])) }),
  };
}
