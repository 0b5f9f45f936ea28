import type { ColumnProfile, Headings, RowStates } from '@floodgate/contracts/tables';
import type { SheetRow } from '../sheet.js';
import type { Column } from './column.js';

/** A kind of list, and how the console reviews its columns. */
export interface Layout<Field extends string> extends Headings<Field> {
  others: OtherColumns;
  /** Gives the columns their fields, instead of the rules for codes, guests and parcels. */
  match?(columns: readonly Column<Field>[], rows: readonly SheetRow[]): void;
  /** Whether to offer a column when the merchant is asked where a required field is. */
  mayHave?(field: Field, column: Column<Field>): boolean;
  /** Whether an ignored column has tax information that the `used` columns lack. */
  hasTax?(column: Column<Field>, cells: readonly string[], used: readonly Column<Field>[]): boolean;
  /** Whether an ignored column of unique codes could matter to this kind of list. */
  wantsCodes?(profile: ColumnProfile, used: readonly Column<Field>[]): boolean;
}

/** How to treat the columns that have no field. */
export interface OtherColumns extends RowStates {
  /** Any column can change a price or units. In other lists, a column can only say which rows count. */
  confirmsAll?: true;
  /** Whether a title or a note beside the rows may change what they mean. */
  isTerm?: (note: string) => boolean;
}
