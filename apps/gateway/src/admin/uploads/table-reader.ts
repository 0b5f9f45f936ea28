import {
  columnName,
  type ColumnProfile,
  CsvParser,
  type CsvRow,
  headingOf,
  headingsIn,
  isBlank,
  sampleCharacters,
} from '@floodgate/contracts/tables';
import { ColumnMap } from './column-map.js';
import type { ListReader, ListRow, ListShape } from './list-reader.js';
import { tableHeader } from './table-header.js';

/** Headings rarely have digits, but most codes do. */
const maybeHeading = /^[^\d@]{1,40}$/;

/** Reads the wanted columns of a table that was saved as CSV, whatever program and country it comes from. */
export class TableReader implements ListReader {
  error: string | null = null;
  readonly ignored = new Map<string, ColumnProfile>();
  /** The first text, until the header is found. */
  private start = '';
  private table: { parser: CsvParser; headerLine: number; columns: ColumnMap } | null = null;

  constructor(private readonly list: ListShape) {}

  push(text: string, isLast: boolean): ListRow[] {
    if (this.table) return this.entries(this.table.parser.push(text, isLast));
    this.start += text;
    if (this.error !== null || (this.start.length < sampleCharacters && !isLast)) return [];
    const header = this.start.trim() === '' ? 'is empty' : tableHeader(this.start, this.list);
    if (typeof header === 'string') {
      this.error = header;
      return [];
    }
    const columns = new ColumnMap(this.list, header.headings, this.ignored);
    this.table = { parser: new CsvParser(header.separator), headerLine: header.line, columns };
    return this.push(this.start, isLast);
  }

  private entries(rows: readonly CsvRow[]): ListRow[] {
    const entries: ListRow[] = [];
    for (const row of rows) {
      if (row.line <= this.table!.headerLine) continue;
      const entry = 'error' in row ? { line: row.line, error: row.error } : this.read(row.line, row.cells);
      if (entry) entries.push(entry);
    }
    return entries;
  }

  /** @returns null for a blank row and for a repeated header */
  private read(line: number, cells: readonly string[]): ListRow | null {
    const { columns } = this.table!;
    const key = cells[columns.positions[0]!] ?? '';
    if ((key.trim() === '' && isBlank(cells)) || (maybeHeading.test(key) && this.takeHeader(key, cells))) return null;
    const read = shapeError(cells, key, columns.headings.length) ?? columns.read(cells);
    return Array.isArray(read) ? { line, cells: read } : { line, error: read };
  }

  /** Files that were joined from several repeat the header, perhaps with other columns. Returns whether this row does. */
  private takeHeader(key: string, cells: readonly string[]): boolean {
    const { columns } = this.list;
    const name = columnName(key);
    const isHeading =
      this.table!.columns.headings.some((heading) => columnName(heading) === name) ||
      (cells.length > 1 && headingsIn(columns[0].rule.headings).includes(headingOf(key)));
    if (!isHeading) return false;
    const headings = cells.map((cell) => cell.trim());
    const { positions } = new ColumnMap(this.list, headings);
    if (columns.some(({ optional }, at) => !optional && positions[at]! < 0)) return false;
    this.table!.columns = new ColumnMap(this.list, headings, this.ignored);
    return true;
  }
}

/** Returns why the cells of a row do not fit the header, or null. */
function shapeError(cells: readonly string[], key: string, width: number): string | null {
  // A code may contain a semicolon, but a cell that ends with one comes from a table with more columns.
  if (width === 1 && (cells.length > 1 ? !isBlank(cells.slice(1)) : /;\s*$|\t/.test(key)))
    return 'has more than one column';
  if (cells.length > width && !isBlank(cells.slice(width))) return 'has more columns than the header';
  if (width > 1 && cells.length === 1 && /[,;\t|]/.test(key)) return 'uses a different separator from the header';
  return null;
}
