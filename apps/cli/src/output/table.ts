import widthOf from 'fast-string-width';
import { plainText } from './plain-text.js';

export type Cell = string | number | boolean | null | undefined;

export interface Column<Row> {
  readonly head: string;
  readonly cell: (row: Row) => Cell;
  /** Longer texts are cut. Numbers are never cut. */
  readonly widthMax?: number;
}

/** A table without lines, so that grep and awk can read it. Numbers are right-aligned; null is `-`. */
export function table<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): string[] {
  const padded = columns.map(({ head, cell, widthMax = 60 }) => {
    const values = rows.map((row) => cell(row));
    const isNumber = rows.length > 0 && values.every((value) => typeof (value ?? 0) === 'number');
    return aligned([head.toUpperCase(), ...values.map((value) => shown(value, widthMax))], isNumber);
  });
  return Array.from({ length: rows.length + 1 }, (_, line) =>
    padded
      .map((texts) => texts[line])
      .join('  ')
      .trimEnd(),
  );
}

/** Pads the texts to the same width in a terminal, where a Chinese character takes two columns. */
function aligned(texts: readonly string[], isRight: boolean): string[] {
  const widths = texts.map((text) => widthOf(text));
  const widest = widths.reduce((a, b) => Math.max(a, b));
  return texts.map((text, at) => {
    const padding = ' '.repeat(widest - widths[at]!);
    return isRight ? padding + text : text + padding;
  });
}

/** Names and values, one pair per line. */
export function pairs(rows: readonly (readonly [name: string, value: Cell])[]): string[] {
  const width = Math.max(0, ...rows.map(([name]) => name.length));
  return rows.map(([name, value]) => `${name.padEnd(width)}  ${shown(value, 500)}`);
}

function shown(value: Cell, widthMax: number): string {
  if (value === null || value === undefined || value === '') return '-';
  const text = plainText(String(value));
  return text.length > widthMax ? `${text.slice(0, widthMax - 1)}…` : text;
}
