import Papa from 'papaparse';
import { isBlank, type TableRow } from './cell.js';
import { LineSplitter, rowCharactersMax } from './line-splitter.js';

/** A row of a CSV file, with the line on which it begins. A row that can't be parsed has an error instead of cells. */
export type CsvRow = { line: number; cells: readonly string[] } | { line: number; error: string; text: string };

const separators = [',', ';', '\t', '|'];
/** A first line such as `sep=;`, which tells Excel the separator. */
export const separatorLine = /^"?sep=([^\r\n])"?[,;\t ]*(?:\r\n?|\n|$)/i;
/** This many characters at the start of a file show its separator and its header. */
export const sampleCharacters = 16_384;

/** Parses a stream of CSV text with Papa Parse, which took a quarter of csv-parse's time for a million codes. */
export class CsvParser {
  private readonly lines = new LineSplitter();
  private readonly parser: Papa.Parser;
  /** The lines of a row whose quoted cell is still open. */
  private open: string[] = [];
  private openCharacters = 0;
  private line = 1;

  /** @param rowMax the most characters of a row. A caller that has the whole text needs no limit. */
  constructor(
    delimiter: string,
    private readonly rowMax = rowCharactersMax,
  ) {
    this.parser = new Papa.Parser({ delimiter, newline: '\n' });
  }

  /** @returns the rows that end in this text */
  push(text: string, isLast: boolean): CsvRow[] {
    const lines = this.lines.push(text, isLast);
    const { data, errors } = this.parser.parse(lines.join('\n'), 0, false) as Papa.ParseResult<string[]>;
    const isRowPerLine = this.open.length === 0 && errors.length === 0 && data.length === lines.length;
    return isRowPerLine ? data.map((cells, at) => this.rowOf(lines[at]!, cells)) : this.rowByRow(lines, isLast);
  }

  /** Given many rows at once, Papa Parse merges one that has a stray quote with all the rows up to the next quote. */
  private rowByRow(lines: readonly string[], isLast: boolean): CsvRow[] {
    const rows: CsvRow[] = [];
    for (const line of lines) {
      const cells = this.parse(this.open.length > 0 ? `"${line}` : line);
      if (cells !== 'open' && this.open.length === 0) rows.push(this.rowOf(line, cells));
      else {
        this.open.push(line);
        this.openCharacters += line.length + 1;
        if (cells !== 'open' || this.openCharacters > this.rowMax) this.close(rows);
      }
    }
    if (isLast) this.close(rows);
    return rows;
  }

  /** Ends a row that spans lines. If its quote was a stray one, each line is a row of its own. */
  private close(rows: CsvRow[]): void {
    const lines = this.open;
    this.open = [];
    this.openCharacters = 0;
    if (lines.length === 0) return;
    const cells = this.parse(lines.join('\n'));
    if (typeof cells === 'string') for (const line of lines) rows.push(this.rowOf(line, this.parse(line)));
    else {
      rows.push({ line: this.line, cells });
      this.line += lines.length;
    }
  }

  private rowOf(text: string, cells: Parsed): CsvRow {
    const line = this.line++;
    if (text.length > this.rowMax) return { line, text, error: `is longer than ${this.rowMax} characters` };
    return typeof cells === 'string' ? { line, text, error: quoteErrors[cells] } : { line, cells };
  }

  private parse(text: string): Parsed {
    const { data, errors } = this.parser.parse(text, 0, false) as Papa.ParseResult<string[]>;
    if (errors.length === 0) return data[0] ?? [''];
    return errors[0]!.code === 'MissingQuotes' ? 'open' : 'stray';
  }
}

const quoteErrors = { open: 'has a quote that is not closed', stray: 'has text beside a quoted value' } as const;
type Parsed = string[] | keyof typeof quoteErrors;

/** The rows at the start of a file that have content, numbered by their lines. */
export function sampleRows(text: string, separator: string): TableRow<string>[] {
  const start = text.slice(0, sampleCharacters);
  return new CsvParser(separator)
    .push(start, text.length < sampleCharacters)
    .flatMap((row) => ('cells' in row && !isBlank(row.cells) ? { number: row.line, cells: row.cells } : []))
    .slice(separatorLine.test(start) ? 1 : 0);
}

/**
 * The separator that gives the widest header, or without a known header, the most cells in rows of equal width. Papa
 * Parse's own guess takes a semicolon file for a comma file as soon as it has a title, a total or one short row.
 * @param headerAt the position of the header among some rows, or -1
 */
export function separatorOf(text: string, headerAt: (rows: readonly TableRow<string>[]) => number = () => -1): string {
  const declared = separatorLine.exec(text)?.[1];
  if (declared) return declared;
  const scored = separators.map((separator) => {
    const rows = sampleRows(text, separator);
    const cellsByWidth = new Map<number, number>();
    for (const { cells } of rows)
      if (cells.length > 1) cellsByWidth.set(cells.length, (cellsByWidth.get(cells.length) ?? 0) + cells.length);
    const headings = rows[headerAt(rows)]?.cells.length ?? 0;
    return { separator, headings, cells: headings > 0 ? 0 : Math.max(0, ...cellsByWidth.values()) };
  });
  return scored.toSorted((a, b) => b.headings - a.headings || b.cells - a.cells)[0]!.separator;
}
