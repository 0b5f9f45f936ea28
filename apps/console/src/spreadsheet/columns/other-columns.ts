import { isFlag, isStatus, mayNameState, wordsOf } from '@floodgate/contracts/tables';
import type { SheetRow } from '../sheet.js';
import type { Layout, OtherColumns } from './layout.js';
import { assign, isFree, type Column, type RowGroup } from './column.js';
import { groupRows, groupsMax } from './row-groups.js';

/**
 * Finds out for each column without a field whether it decides about rows, and whether the merchant must look at it.
 * @param picks by column: the values that the merchant has ticked
 */
export function reviewOthers<Field extends string>(
  { others, rules, fields }: Layout<Field>,
  columns: readonly Column<Field>[],
  rows: readonly SheetRow[],
  picks: Readonly<Record<number, readonly string[]>>,
): void {
  const main = fields.find((field) => rules[field].need === 'required');
  const mainAt = columns.find(({ meaning }) => meaning === main)?.at;
  // Notes have one cell. A row without a title belongs to a product above it.
  const isMinor = ({ cells }: SheetRow): boolean =>
    (columns.length > 2 && cells.filter((cell) => cell !== '').length < 2) ||
    (mainAt !== undefined && String(cells[mainAt] ?? '').trim() === '');
  for (const column of columns.filter((one) => isFree(one) || one.meaning === 'rows')) {
    const head = wordsOf(column.head);
    const isChosen = column.meaning === 'rows';
    const isHarmless = others.harmless.test(head) && !column.mayBe;
    // Reading a million names or ids would only cost time.
    const hasNoStates = isHarmless && new Set(column.samples).size > groupsMax && !mayNameState(others, head);
    const isSkipped = !isChosen && (hasNoStates || others.neverFilters?.test(head));
    const groups = isSkipped ? [] : groupRows(others, rows, column, isMinor);
    if (isChosen || isFilter(others, head, groups)) {
      const picked = picks[column.at] ?? usualPicks(others, head, groups);
      const isSure = isChosen || column.at in picks || mayNameState(others, head);
      assign(column, 'rows', picked.length === 0 ? 'open' : isChosen ? 'chosen' : isSure ? 'known' : 'guessed');
      Object.assign(column, { groups, picked });
    } else if (!isHarmless && (others.confirmsAll || column.mayBe || mayDivide(groups))) column.state = 'guessed';
  }
}

function isFilter(others: OtherColumns, head: string, groups: readonly RowGroup[]): boolean {
  const has = (verdict: RowGroup['verdict']): boolean => groups.some((group) => group.verdict === verdict);
  const isKept = groups.some(({ key, verdict }) => key !== '' && verdict === 'kept');
  if (mayNameState(others, head))
    return has('dropped') || has('doubtful') || (isStatus(head) ? groups.length > 0 : isKept);
  // A till calls all products `unavailable` if it has no online shop.
  return has('doubtful') || (has('dropped') && groups.length > 1);
}

/** Empty if only the merchant knows which rows count. */
function usualPicks(others: OtherColumns, head: string, groups: readonly RowGroup[]): string[] {
  const rest = groups.filter(({ verdict }) => verdict !== 'dropped');
  const allowsUnknown = !mayNameState(others, head) && rest.length < groups.length;
  const isClear = rest.every(({ verdict }) => verdict === 'kept' || (verdict === 'unknown' && allowsUnknown));
  return isClear ? rest.map(({ key }) => key) : [];
}

/** Whether a column divides the rows into kinds, of which some may not be meant. */
const mayDivide = (groups: readonly RowGroup[]): boolean =>
  groups.length > 1 &&
  (groups.every(({ key }) => key === '' || isFlag(key)) || groups.some(({ rows }) => rows.length > 1));
