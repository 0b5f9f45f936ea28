import type { Why } from '@floodgate/contracts';
import {
  cellText,
  ColumnCheck,
  damageTexts,
  isMarkedText,
  readInteger,
  sampleValues,
} from '@floodgate/contracts/tables';
import type { Column, ListRow } from './list-reader.js';

/** One entry of an uploaded list: the values of the wanted columns, '' for absent ones, or why it has none. */
export type ReadRow = { line: number; values: readonly string[] } | { line: number; error: string | Why };

/** Reads the values of cells, and rejects those that a program has changed or added. */
export class ValueReader {
  /** The first entries wait until they have shown what each column contains. */
  private first: ListRow[] = [];
  private checks: readonly { check: ColumnCheck; isNeeded: boolean }[] | null = null;

  constructor(private readonly columns: readonly Column[]) {}

  /** @returns the entries that can be checked, in the order of the file */
  push(rows: readonly ListRow[], isLast: boolean): ReadRow[] {
    if (this.checks) return rows.map((row) => ('error' in row ? row : this.valuesOf(row.line, row.cells)));
    this.first = this.first.concat(rows);
    if (this.first.length < sampleValues && !isLast) return [];
    const sample = this.first.slice(0, sampleValues).filter((row) => 'cells' in row);
    this.checks = this.columns.map(({ holdsCodes = false, mayBeEmpty }, at) => {
      const values = sample.map(({ cells }) => cellText(cells[at]!));
      const isNeeded = mayBeEmpty === 'all' ? values.some(Boolean) : mayBeEmpty === undefined;
      return { check: new ColumnCheck(values, { holdsCodes }), isNeeded };
    });
    return this.push(this.first.splice(0), isLast);
  }

  private valuesOf(line: number, cells: readonly string[]): ReadRow {
    const values: string[] = [];
    for (let at = 0; at < cells.length; at++) {
      const { name, integer, unwrap } = this.columns[at]!;
      const { check, isNeeded } = this.checks![at]!;
      const cell = unwrap?.(cells[at]!) ?? cells[at]!;
      const value = integer ? readInteger(cell) : cellText(cell);
      if (value === null) return { line, error: `the ${name} must be a whole number, written with digits only` };
      if (value === '' && isNeeded) return { line, error: `the ${name} is missing` };
      const damage = value === '' || integer ? null : check.errorOf(value);
      // An export marks text that only looks damaged. Only the file's encoding can have changed it since.
      if (damage === 'encoding' || (damage && !isMarkedText(cell)))
        return { line, error: `the ${name} ${damageTexts[damage]}` };
      values.push(value);
    }
    return { line, values };
  }
}
