import { ColumnProfile, wordsOf } from '@floodgate/contracts/tables';
import { shownText, type SheetRow } from '../sheet.js';
import { isFree, type Column } from './column.js';
import type { Layout } from './layout.js';

const totalLabel = /^(?:(?:sub)?total|sum(?:me)?|gesamt|[合总小]计)[:：]?$/i;

/** Flags the ignored columns whose values look significant, so that the merchant has to confirm them. */
export function warnAboutIgnored<Field extends string>(
  layout: Layout<Field>,
  columns: readonly Column<Field>[],
  rows: readonly SheetRow[],
): void {
  const { fields, rules, others } = layout;
  const textAt = ({ cells }: SheetRow, at: number): string => shownText(cells[at] ?? '').trim();
  const required = columns.filter(({ meaning }) =>
    fields.some((one) => one === meaning && rules[one].need === 'required'),
  );
  // Notes, totals, parents and variants leave cells blank without meaning "no".
  const isComplete = (row: SheetRow): boolean =>
    required.every(({ at }) => textAt(row, at) !== '' && !totalLabel.test(textAt(row, at)));
  const used = columns.filter(({ meaning }) => meaning !== 'unused');
  for (const column of columns.filter(isFree)) {
    const profile = new ColumnProfile(column.head);
    const isHarmless = others.harmless.test(wordsOf(column.head));
    if (isHarmless && !profile.isReference) continue;
    const cells: string[] = [];
    for (const row of rows) {
      const text = textAt(row, column.at);
      if (text === '' ? !isComplete(row) : text === column.head || others.isVoid?.(column.head, text)) continue;
      cells.push(text);
      profile.add(text);
    }
    const isCopy = used.some(({ samples }) => samples.join() === column.samples.join());
    if (!isHarmless && layout.hasTax?.(column, cells, used)) column.warning = 'tax';
    else if (!isHarmless && profile.hasMixedFlags) column.warning = 'flags';
    else if (!isCopy && profile.hasUniqueCodes && layout.wantsCodes?.(profile, used)) column.warning = 'codes';
    if (column.warning) column.state = 'guessed';
  }
}
