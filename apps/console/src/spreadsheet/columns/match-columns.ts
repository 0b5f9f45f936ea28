import type { Sheet } from '../sheet.js';
import { assign, isFree, type Column, type FilledColumn, type Meaning } from './column.js';
import { filledColumns } from './header.js';
import { hasWord, headingOf, headingsIn, isNamed, type FieldRule, type Layout } from './layout.js';

/** Gives each column the field that fits best. @param chosen what the merchant has said, by column */
export function matchColumns<Field extends string>(
  layout: Layout<Field>,
  sheet: Sheet,
  headerAt: number,
  chosen: Readonly<Record<number, Meaning<Field>>> = {},
  width = Infinity,
): Column<Field>[] {
  const { fields, rules } = layout;
  const columns = filledColumns(sheet, headerAt)
    .filter(({ at }) => at < width)
    .map((one): Column<Field> => ({
      ...one,
      meaning: chosen[one.at] ?? 'unused',
      state: chosen[one.at] ? 'chosen' : 'known',
    }));
  const named = new Map(columns.map((one) => [one, fields.filter((field) => isNamed(rules[field], one.head))]));
  const has = (field: Field): boolean => columns.some(({ meaning }) => meaning === field);
  for (const field of fields)
    if (rules[field].isRepeated || !has(field)) matchField(layout, field, columns.filter(isFree), named);
  layout.refine?.(columns, sheet.rows.slice(headerAt + 1));
  for (const field of fields.filter((one) => rules[one].need && !has(one))) {
    const [first, ...others] = columns.filter((one) => isFree(one) && hasCellsOf(rules[field], one));
    if (first && others.length === 0) assign(first, field, columns.length === 1 ? 'known' : 'open');
    else if (first && rules[field].need === 'wanted') for (const one of [first, ...others]) one.mayBe ??= field;
  }
  return columns;
}

/** The first column of each field. */
export function fieldColumns<Field extends string>(
  { fields }: Layout<Field>,
  columns: readonly Column<Field>[],
): Partial<Record<Field, number>> {
  const found: Partial<Record<Field, number>> = {};
  for (const field of fields) {
    const column = columns.find(({ meaning, state }) => meaning === field && state !== 'open');
    if (column) found[field] = column.at;
  }
  return found;
}

/** @param named for each column, the fields that its heading names */
function matchField<Field extends string>(
  layout: Layout<Field>,
  field: Field,
  free: readonly Column<Field>[],
  named: ReadonlyMap<Column<Field>, readonly Field[]>,
): void {
  const rule = layout.rules[field];
  const hasName = (one: Column<Field>): boolean => named.get(one)!.includes(field);
  // Wrong cells of a required field are marked later. Those of another field may go unnoticed.
  const isPlain = (one: Column<Field>): boolean =>
    hasName(one) && !rule.remarks?.test(one.head) && (rule.need === 'required' || hasCellsOf(rule, one));
  const fitting = free.filter((one) => hasName(one) || (named.get(one)!.length === 0 && mayFit(rule, one)));
  if (rule.isRepeated) return fitting.forEach((one) => assign(one, field, 'known'));
  let best: readonly Column<Field>[];
  let rivals = fitting;
  if (rule.isCostly) {
    const most = Math.max(...fitting.map(({ filled }) => filled));
    const ranks = fitting.map((one) => rankOf(rule, one, isPlain(one) && named.get(one)!.length === 1, most));
    // In other lists, the merchant need not look at the unused columns.
    best = layout.others.confirmsAll ? fitting.filter((_, at) => ranks[at] === Math.max(...ranks)) : fitting;
  } else {
    if (fitting.some(hasName)) rivals = withHeadings(rule.headings, fitting);
    best = rivals.slice(0, 1);
  }
  if (best.length === 0)
    best = withHeadings(rule.fallbacks, free)
      .filter(({ samples }) => samples.every((text) => rule.fallbackCells?.test(text) ?? true))
      .slice(0, 1);
  for (const one of rivals) one.mayBe ??= field;
  for (const one of best) {
    const isOpen = best.length > 1 || rule.doubts?.test(one.head);
    assign(one, field, isOpen ? 'open' : rule.isCostly && !isPlain(one) && named.size > 1 ? 'guessed' : 'known');
  }
}

/** How likely a column has a field. @param isSure its heading names only this field @param most cells that a rival fills */
function rankOf(rule: FieldRule, column: FilledColumn, isSure: boolean, most: number): number {
  const { doubts, prefers, avoids } = rule;
  const { head, filled } = column;
  if (doubts?.test(head) || !hasCellsOf(rule, column)) return 0;
  const rank = filled * 2 < most ? 2 : isSure || prefers?.test(head) ? 6 : 4;
  return avoids?.test(head) ? rank - 1 : rank;
}

const withHeadings = <One extends FilledColumn>(list: string | undefined, columns: readonly One[]): One[] => {
  const names = headingsIn(list);
  const placeOf = ({ head }: One): number => names.indexOf(headingOf(head));
  return columns.filter((one) => placeOf(one) >= 0).toSorted((a, b) => placeOf(a) - placeOf(b));
};

const mayFit = (rule: FieldRule, column: FilledColumn): boolean =>
  hasCellsOf(rule, column) &&
  column.samples.some((text) => rule.someCell?.test(text) ?? true) &&
  (hasWord(rule, column.head) ||
    (!rule.otherWords?.test(column.head) && column.samples.some((text) => rule.signs?.test(text))));

const hasCellsOf = ({ cells }: FieldRule, { samples }: FilledColumn): boolean =>
  cells === undefined || samples.filter((text) => cells.test(text)).length * 3 >= samples.length;
