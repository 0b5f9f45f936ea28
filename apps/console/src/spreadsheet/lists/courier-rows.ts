import { courierLayout, isNamed, isVoided, type CourierField } from '@floodgate/contracts/tables';
import { readingOf, sheetOf, type FieldRow, type OpenedFile } from '../columns/opened-file.js';

type Row = FieldRow<CourierField>;

export interface CourierRows {
  parcels: Row[];
  /** Labels that the courier has cancelled. */
  voided: Row[];
  /** The file has a column for tracking numbers, but none for these orders. Perhaps they have not left. */
  untracked: Row[];
}

const textIn = ({ values }: Row, field: CourierField): string => String(values[field] ?? '').trim();

/** Sorts the rows of a courier's file. */
export function courierRows(file: OpenedFile<CourierField>, rows: readonly Row[]): CourierRows {
  const heads = (sheetOf(file).rows[file.header.at]?.cells ?? []).map(String);
  const voided = new Set(rows.filter(({ cells }) => cells.some((cell, at) => isVoided(heads[at] ?? '', String(cell)))));
  const valid = rows.filter((row) => !voided.has(row));
  // An export has a row for each item of an order, and one of them with the number is enough.
  const tracked = new Set(valid.filter((row) => textIn(row, 'tracking') !== '').map((row) => textIn(row, 'order')));
  const { columns, fields } = readingOf(courierLayout, file);
  const isEmptyColumn = (head: string, at: number): boolean =>
    isNamed(courierLayout.rules.tracking, head) && !columns.some((column) => column.at === at);
  const hasColumn = fields.tracking !== undefined || heads.some(isEmptyColumn);
  const lacksNumber = (row: Row): boolean => hasColumn && textIn(row, 'tracking') === '' && textIn(row, 'order') !== '';
  return {
    parcels: valid.filter((row) => !lacksNumber(row)),
    voided: [...voided],
    untracked: valid.filter((row) => lacksNumber(row) && !tracked.has(textIn(row, 'order'))),
  };
}
