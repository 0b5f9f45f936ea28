import { columnName, type ColumnProfile } from '@floodgate/contracts/tables';
import type { Cell, SheetRow } from '../sheet.js';
import type { Column } from './column.js';

/** How to find the column of a field. */
export interface FieldRule {
  /** Headings that name the field, the best first, with blanks between them. */
  headings: string;
  /** Headings that count only if no other column fits, the best first. */
  fallbacks?: string;
  /** What the cells below such a heading must look like. */
  fallbackCells?: RegExp;
  /** Words in other headings that may mean the field. */
  words?: RegExp;
  /** Words that show that such a heading means something else. */
  otherWords?: RegExp;
  /** Words with which a column needs an answer of its own, as in `Price (cost)`. */
  doubts?: RegExp;
  /** A known heading with such a remark is only a guess, as in `Price [Berlin]`. */
  remarks?: RegExp;
  /** Words with which such a heading is as likely as a known one. */
  prefers?: RegExp;
  /** Words with which a column loses against one that is otherwise as likely. */
  avoids?: RegExp;
  /** What the cells look like. It is tried on columns whose heading is not known. */
  cells?: RegExp;
  /** What one of those cells must have. */
  someCell?: RegExp;
  /** A column with such a cell may be meant, whatever its heading is. */
  signs?: RegExp;
  /** A wrong column costs money. So the merchant confirms a guess, and chooses among equally likely columns. */
  isCostly?: true;
  /** Several columns can have the field. */
  isRepeated?: true;
  /** If no column has a wanted field, the page points out those whose cells would fit. */
  need?: 'required' | 'wanted';
}

/** The fields of a kind of list. If a column fits two, the earlier one gets it. */
export interface Layout<Field extends string> {
  fields: readonly Field[];
  rules: Readonly<Record<Field, FieldRule>>;
  others: OtherColumns;
  /** Changes the meanings that headings suggest, by what the rows show. */
  refine?(columns: readonly Column<Field>[], rows: readonly SheetRow[]): void;
  /** Whether an ignored column has tax information that the `used` columns lack. */
  hasTax?(column: Column<Field>, cells: readonly string[], used: readonly Column<Field>[]): boolean;
  /** Whether an ignored column of unique codes could matter to this kind of list. */
  wantsCodes?(profile: ColumnProfile, used: readonly Column<Field>[]): boolean;
}

/** How to treat the columns that have no field. The patterns say whether a row counts. */
export interface OtherColumns {
  /** Headings of columns that change nothing, such as `Weight`. */
  harmless: RegExp;
  /** Any column can change a price or units. In other lists, a column can only say which rows count. */
  confirmsAll?: true;
  /** Whether a title or a note beside the rows may change what they mean. */
  isTerm?: (note: string) => boolean;
  /** Headings of columns that never say which rows count. */
  neverFilters?: RegExp;
  /** Whole values, such as `active`. */
  kept: RegExp;
  /** Words in values, such as `draft`. */
  dropped: RegExp;
  /** Headings beside `Status` below which such words probably are states. */
  kinds?: RegExp;
  /** Headings below which "yes" means that the row counts, such as `Published`. */
  keepsIf?: RegExp;
  /** Headings below which "yes", a count or a date means that it does not, such as `Redeemed`. */
  dropsIf?: RegExp;
  /** Whether a later step leaves out the rows with this value. */
  isHandled?: (head: string, text: string) => boolean;
}

/** `Preis (EUR)*` is compared as `preis`. */
export const headingOf = (cell: Cell): string =>
  columnName(String(cell).replaceAll(/[([（【].*?[)\]）】]|[*:：.]|#$|\s*[/|]\s*\S*$/g, '')).replace(
    /(?:in)?(?:eur|usd|gbp|cny|rmb|chf|cents?|€|\$|£|¥|元)$/,
    '',
  );

const lists = new Map<string, readonly string[]>();

/** The headings in a rule, in the form in which they are compared. */
export function headingsIn(list = ''): readonly string[] {
  const known = lists.get(list) ?? list.split(/\s+/).map(headingOf).filter(Boolean);
  lists.set(list, known);
  return known;
}

export const isNamed = ({ headings }: FieldRule, cell: Cell): boolean => headingsIn(headings).includes(headingOf(cell));

/** `is_return` and `isReturn` are compared as `is return`. */
export const wordsOf = (head: string): string => head.replaceAll(/_|(?<=[a-z])(?=[A-Z])/g, ' ');

export function hasWord({ words, otherWords }: FieldRule, cell: Cell): boolean {
  const text = String(cell).normalize('NFKC').replaceAll('_', ' ');
  // `parentSku` has two words, but `MwSt` has one.
  const has = (pattern?: RegExp): boolean => [text, wordsOf(text)].some((one) => pattern?.test(one));
  return has(words) && !has(otherWords);
}
