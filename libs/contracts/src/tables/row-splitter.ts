/** A row of a table, with the line in which it begins. A row that cannot be split has an error instead of cells. */
export type Row = { line: number; cells: readonly string[] } | { line: number; error: string };

/** Longer rows are skipped, so that a file without line breaks, or with an unclosed quote, needs little memory. */
export const rowCharactersMax = 65_536;

/**
 * Splits a stream of text into the rows and cells of a CSV file. Quoted cells may contain separators and line breaks.
 * This is our own code, because csv-parse takes twice as long, and loses the rest of a file after an unclosed quote.
 */
export class RowSplitter {
  /** The beginning of the next row. */
  private rest = '';
  private line = 1;
  private skipsLine = false;

  constructor(private readonly separator: string) {}

  /**
   * @param text with LF as line break
   * @param isLast whether the file ends with this text
   * @returns the rows that end in this text
   */
  push(text: string, isLast = false): Row[] {
    const all = this.rest + text + (isLast ? '\n' : '');
    const rows: Row[] = [];
    let from = 0;
    let quote = all.indexOf('"');
    for (let end = all.indexOf('\n'); end >= 0; end = all.indexOf('\n', from)) {
      const line = this.line;
      if (quote >= 0 && quote < from) quote = all.indexOf('"', from);
      if (this.skipsLine) this.skipsLine = false;
      else if (quote < 0 || quote > end) rows.push({ line, cells: all.slice(from, end).split(this.separator) });
      else {
        const row = splitQuoted(all, from, this.separator);
        if (row === 'open' && !isLast && all.length - from < rowCharactersMax) break;
        if (typeof row === 'string') rows.push({ line, error: errors[row] });
        else {
          rows.push({ line, cells: row.cells });
          for (; end < row.end; end = all.indexOf('\n', end + 1)) this.line++;
        }
      }
      from = end + 1;
      this.line++;
    }
    this.keep(all.slice(from), rows);
    return rows;
  }

  private keep(rest: string, rows: Row[]): void {
    this.rest = rest;
    if (!this.skipsLine && rest.length <= rowCharactersMax) return;
    if (!this.skipsLine) rows.push({ line: this.line, error: `is longer than ${rowCharactersMax} characters` });
    this.skipsLine = true;
    this.rest = '';
  }
}

const errors = {
  open: 'has a quote that is not closed',
  mixed: 'has text beside a quoted value',
} as const;

/** Splits one row. `end` is the position of its line break. `open`: a quoted cell does not end within the text. */
function splitQuoted(
  text: string,
  from: number,
  separator: string,
): { cells: string[]; end: number } | 'open' | 'mixed' {
  const cells: string[] = [];
  for (let at = from; ; at++) {
    while (isBlank(text[at])) at++;
    if (text[at] === '"') {
      let close = text.indexOf('"', at + 1);
      while (close >= 0 && text[close + 1] === '"') close = text.indexOf('"', close + 2);
      if (close < 0) return 'open';
      cells.push(text.slice(at + 1, close).replaceAll('""', '"'));
      at = close + 1;
      while (isBlank(text[at])) at++;
      if (at >= text.length) return 'open';
      if (text[at] !== separator && text[at] !== '\n') return 'mixed';
    } else {
      const lineEnd = text.indexOf('\n', at);
      if (lineEnd < 0) return 'open';
      const cell = text.slice(at, lineEnd).split(separator, 1)[0]!;
      cells.push(cell);
      at += cell.length;
    }
    if (text[at] === '\n') return { cells, end: at };
  }
}

/** A file that was joined from several files can have byte-order marks in its middle. */
const isBlank = (character: string | undefined): boolean => character === ' ' || character === '\uFEFF';
