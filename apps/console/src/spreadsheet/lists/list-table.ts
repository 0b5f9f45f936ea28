import type { Cell } from '@floodgate/contracts/tables';
import type { FieldRow } from '../columns/opened-file.js';

/** The chosen columns of a list, ready to upload. The gateway has nothing left to guess, and checks the values. */
export interface ListTable {
  body: Blob;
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
  const lines = rows.map(({ values }) =>
    JSON.stringify(Object.fromEntries(fields.map((field) => [field, exactText(values[field] ?? '')]))),
  );
  const body = new Blob([lines.join('\n')], { type: 'application/x-ndjson' });
  return { body, rowOf: (line) => rows[line - 1]?.number ?? line };
}
