import { shownText, type Cell, type Sheet, type SheetRow } from '../sheet.js';
import { hasWord, headingOf, headingsIn, isNamed, type FieldRule, type Layout } from './layout.js';

/** Which column has which field, counted from 0. */
export type Columns<Field extends string> = Partial<Record<Field, number>>;
/** What the merchant has chosen. Null: no column. */
export type ColumnAnswers<Field extends string> = Partial<Record<Field, number | null>>;

export interface ColumnQuestion<Field extends string> {
  field: Field;
  /** Several columns fit, one may fit, or none does. */
  cause: 'several' | 'unsure' | 'absent';
  columns: readonly number[];
  isOpen: boolean;
}

export interface Header<Field extends string> {
  /** The position of the header in `rows`; -1 if the sheet has none. */
  at: number;
  /** Whether the page asks if the first row has headings or values. */
  firstRow?: 'open' | 'answered' | undefined;
  answers: ColumnAnswers<Field>;
  /** Without the fields whose question is open. */
  columns: Columns<Field>;
  /** Answered ones stay, so that the merchant can change the answer. */
  questions: readonly ColumnQuestion<Field>[];
}

/** The header is one of the first rows with text. Titles and notes may be above it. */
export const rowsAboveMax = 20;
const samplesMax = 50;

/** A column that has values. */
export interface FilledColumn {
  at: number;
  head: string;
  /** Its first values. */
  samples: readonly string[];
}

export function filledColumns({ rows }: Sheet, headerAt: number): FilledColumn[] {
  const heads = rows[headerAt]?.cells ?? [];
  const width = rows.reduce((most, { cells }, at) => (at < headerAt ? most : Math.max(most, cells.length)), 0);
  return Array.from({ length: width }, (_, at) => {
    const samples: string[] = [];
    for (let row = headerAt + 1; row < rows.length && samples.length < samplesMax; row++) {
      const cell = rows[row]!.cells[at] ?? '';
      const text = cell === '' ? cell : shownText(cell).trim();
      if (text !== '') samples.push(text);
    }
    return { at, head: String(heads[at] ?? '').trim(), samples };
  }).filter(({ samples }) => samples.length > 0);
}

/** The position of the row with the most known headings; -1 if no row has one. */
export function namedHeaderAt<Field extends string>(layout: Layout<Field>, { rows, known }: Sheet): number {
  if (known) return 0;
  const scores = rows.slice(0, rowsAboveMax).map((row) => scoreOf(layout, row));
  const best = Math.max(0, ...scores);
  return best > 0 ? scores.indexOf(best) : -1;
}

/** Finds the header of a sheet, the columns that are certain, and the questions about the others. */
export function findHeader<Field extends string>(layout: Layout<Field>, sheet: Sheet): Header<Field> {
  const first = sheet.rows.slice(0, rowsAboveMax);
  const named = namedHeaderAt(layout, sheet);
  if (named >= 0) return headerAt(layout, sheet, named);
  // In an unknown language, the header is the first row with words in most columns.
  const width = Math.max(2, ...first.map(({ cells }) => cells.filter((cell) => cell !== '').length * 0.8));
  const at = first.findIndex(({ cells }) => cells.filter(isWord).length >= width && !cells.some(isValue));
  if (at >= 0) return headerAt(layout, sheet, at);
  const [one, two = one] = first.map(({ cells }) => cells.map(formOf).join());
  const hasValues = first[0]?.cells.some(isValue) && one === two;
  return { ...headerAt(layout, sheet, -1), firstRow: hasValues ? undefined : 'open' };
}

const isValue = (cell: Cell): boolean => /[\d@]/.test(String(cell));
const isWord = (cell: Cell): boolean => cell !== '' && !isValue(cell);
/** The signs between letters and digits, and whether there is a digit. Values in a list have the same form. */
const formOf = (cell: Cell): string =>
  String(cell).includes('@')
    ? '@'
    : `${isValue(cell)} ${String(cell)
        .trim()
        .replaceAll(/[\p{L}\d]+/gu, 'x')}`;

/** How much a row looks like the header. 0: it has no known heading, or only one beside numbers, as a value can have. */
export function scoreOf<Field extends string>({ fields, rules }: Layout<Field>, { cells }: SheetRow): number {
  const headings = cells.map(headingOf);
  const named = fields.filter((field) =>
    headingsIn(rules[field].headings).some((name) => headings.includes(name)),
  ).length;
  if (named === 0 || (named === 1 && cells.some((cell) => /^[\d.,]+$/.test(String(cell))))) return 0;
  const hinted = fields.filter((field) => cells.some((cell) => hasWord(rules[field], cell))).length;
  // A title may be a heading too: "Codes" above "Code;Value".
  return named * 100 + hinted * 10 + Math.min(9, cells.filter(isWord).length);
}

/** The columns and questions if the header is in this row. */
export function headerAt<Field extends string>(
  layout: Layout<Field>,
  sheet: Sheet,
  at: number,
  answers: ColumnAnswers<Field> = {},
): Header<Field> {
  const { found, asked } = sheet.known
    ? documented(layout, sheet.known.columns)
    : guess(layout, filledColumns(sheet, at));
  const isRequired = (field: Field): boolean => layout.rules[field].need === 'required';
  const questions = asked.map((one) => {
    const answer = answers[one.field];
    return { ...one, isOpen: answer === undefined || (answer === null && isRequired(one.field)) };
  });
  const contested = questions.flatMap(({ isOpen, cause, columns }) => (isOpen && cause !== 'absent' ? columns : []));
  const claimed = new Set([...contested, ...layout.fields.map((field) => answers[field])]);
  const columns: Columns<Field> = {};
  for (const field of layout.fields) {
    const column = field in answers ? answers[field] : claimed.has(found[field]) ? null : found[field];
    if (typeof column === 'number') columns[field] = column;
  }
  return { at, answers, columns, questions };
}

interface Guess<Field extends string> {
  found: Columns<Field>;
  asked: Omit<ColumnQuestion<Field>, 'isOpen'>[];
}

function documented<Field extends string>({ fields }: Layout<Field>, known: Columns<string>): Guess<Field> {
  const found: Columns<Field> = {};
  for (const field of fields) if (known[field] !== undefined) found[field] = known[field];
  return { found, asked: [] };
}

function guess<Field extends string>({ fields, rules }: Layout<Field>, all: readonly FilledColumn[]): Guess<Field> {
  const result: Guess<Field> = { found: {}, asked: [] };
  const isFree = ({ at }: FilledColumn): boolean => !fields.some((field) => result.found[field] === at);
  const isUnknown = ({ head }: FilledColumn): boolean => !fields.some((field) => isNamed(rules[field], head));
  const ask = (field: Field, cause: ColumnQuestion<Field>['cause'], columns: readonly FilledColumn[]): void =>
    void result.asked.push({ field, cause, columns: columns.map(({ at }) => at) });
  const absent: Field[] = [];
  for (const field of fields) {
    const rule = rules[field];
    const free = all.filter(isFree);
    const named = free.filter(({ head }) => isNamed(rule, head));
    const isPossible = (one: FilledColumn): boolean => isUnknown(one) && mayFit(rule, one);
    const fitting =
      named.length > 0 && !rule.isCostly ? named : free.filter((one) => named.includes(one) || isPossible(one));
    const [only = fallbackOf(rule, free)] = fitting;
    if (fitting.length > 1) ask(field, 'several', fitting);
    else if (!only) absent.push(field);
    else if ((rule.isCostly && named.length === 0 && all.length > 1) || rule.doubts?.test(only.head))
      ask(field, 'unsure', [only]);
    else result.found[field] = only.at;
  }
  for (const field of absent) {
    const rule = rules[field];
    const isOffered = (one: FilledColumn): boolean =>
      rule.need === 'required' ||
      (isFree(one) && !result.asked.some(({ cause, columns }) => cause !== 'absent' && columns.includes(one.at)));
    const offered = all.filter((one) => isOffered(one) && hasCellsOf(rule, one));
    if (rule.need === 'required' && all.length === 1 && all[0] && isFree(all[0])) result.found[field] = all[0].at;
    else if (rule.need && offered.length > 0) ask(field, 'absent', offered);
  }
  return result;
}

const mayFit = (rule: FieldRule, column: FilledColumn): boolean =>
  hasCellsOf(rule, column) && (hasWord(rule, column.head) || column.samples.some((text) => rule.signs?.test(text)));

const hasCellsOf = ({ cells }: FieldRule, { samples }: FilledColumn): boolean =>
  cells === undefined || samples.filter((text) => cells.test(text)).length * 3 >= samples.length;

const fallbackOf = (rule: FieldRule, columns: readonly FilledColumn[]): FilledColumn | undefined =>
  headingsIn(rule.fallbacks)
    .flatMap((name) => columns.filter(({ head }) => headingOf(head) === name))
    .find(({ samples }) => samples.every((text) => rule.fallbackCells?.test(text) ?? true));
