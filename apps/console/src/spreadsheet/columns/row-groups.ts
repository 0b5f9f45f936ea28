import { evaluateDate, evaluatorOf, isDate, wordsOf } from '@floodgate/contracts/tables';
import { shownText, type SheetRow } from '../sheet.js';
import type { Column, RowGroup } from './column.js';
import type { OtherColumns } from './layout.js';

/** A column with more values than this has no list of states. */
export const groupsMax = 8;
/** The merchant can also choose rows by a column such as the category. */
const chosenGroupsMax = 40;

/** Sorts the rows by what a column says about them. @param isMinor whether a row needs no state of its own */
export function groupRows(
  words: OtherColumns,
  rows: readonly SheetRow[],
  column: Column<string>,
  isMinor: (row: SheetRow) => boolean,
): RowGroup[] {
  const head = wordsOf(column.head);
  const byText = new Map<string, number[]>();
  for (const row of rows) {
    const { number, cells } = row;
    const text = shownText(cells[column.at] ?? '').trim();
    if (text === '' ? isMinor(row) : text === column.head) continue;
    const known = byText.get(text);
    if (known) known.push(number);
    else byText.set(text, [number]);
  }
  const hasDates = column.samples.some(isDate);
  const evaluate = evaluatorOf(words, head, byText.size > (column.meaning === 'rows' ? chosenGroupsMax : groupsMax));
  const groups = new Map<string, RowGroup>();
  for (const [text, numbers] of byText) {
    if (words.isVoid?.(column.head, text)) continue;
    const [key, verdict] = hasDates && isDate(text) ? evaluateDate(words, head, text) : evaluate(text);
    const group = groups.get(key) ?? { key, text, verdict, rows: [] };
    for (const number of numbers) group.rows.push(number);
    groups.set(key, group);
  }
  return [...groups.values()];
}
