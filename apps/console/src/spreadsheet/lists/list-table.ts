import type { FieldRow } from '../columns/opened-file.js';
import type { Cell } from '../sheet.js';

/** The chosen columns of a list, as the gateway reads them. It checks the values. */
export interface ListTable {
  csv: string;
  /** The row in the merchant's file, for a line that the gateway names. */
  rowOf: (line: number) => number;
}

/** Spreadsheets keep 15 digits of a number, so a longer one is damaged. In this form, the check of values refuses it. */
export const exactText = (cell: Cell): string =>
  typeof cell === 'number' && cell >= 1e15 ? cell.toExponential() : String(cell);

/** @param fields the gateway must know them as headings */
export function listTable<Field extends string>(
  rows: readonly Pick<FieldRow<Field>, 'number' | 'values'>[],
  fields: readonly Field[],
): ListTable {
  const numbers = [0];
  const lines = rows.map(({ number, values }) => {
    const line = fields.map((field) => `"${exactText(values[field] ?? '').replaceAll('"', '""')}"`).join(',');
    // A cell can have several lines.
    for (let count = line.split(/\r\n?|\n/).length; count > 0; count--) numbers.push(number);
    return line;
  });
  return { csv: [fields.join(','), ...lines].join('\n'), rowOf: (line) => numbers[line - 1] ?? line };
}

export const bodyOf = ({ csv }: ListTable): Blob => new Blob([csv], { type: 'text/csv; charset=utf-8' });
