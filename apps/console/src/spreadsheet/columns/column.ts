import type { Verdict } from '@floodgate/contracts/tables';

/** A column that has values. */
export interface FilledColumn {
  at: number;
  head: string;
  /** Its first values. */
  samples: readonly string[];
  /** How many of its cells have a value. */
  filled: number;
}

/** `rows`: the column decides which rows are imported. */
export type Meaning<Field extends string> = Field | 'rows' | 'unused';

/** A column, and what it is taken for. */
export interface Column<Field extends string> extends FilledColumn {
  meaning: Meaning<Field>;
  /** `guessed`: the merchant confirms it with the other guesses. `open`: it needs its own answer, and is not read until then. */
  state: 'known' | 'guessed' | 'open' | 'chosen';
  /** A field that it fits too. */
  mayBe?: Field;
  /** Why its values look too significant to ignore unseen. */
  warning?: 'flags' | 'tax' | 'codes';
  /** If it decides about rows: its values, and the keys of those that are imported. */
  groups?: readonly RowGroup[];
  picked?: readonly string[];
}

export const isFree = ({ meaning, state }: Column<string>): boolean => meaning === 'unused' && state !== 'chosen';

export function assign<Field extends string>(
  column: Column<Field>,
  meaning: Meaning<Field>,
  state: Column<Field>['state'],
): void {
  column.meaning = meaning;
  column.state = state;
}

/** The rows that have the same value in a column. */
export interface RowGroup {
  /** The value in small letters, or one of `groupKeys`. */
  key: string;
  /** The first value, as it is in the file. */
  text: string;
  verdict: Verdict;
  rows: number[];
}
