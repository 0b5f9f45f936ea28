import type { ColumnProfile } from '@floodgate/contracts/tables';

/** The most ignored columns that are named and profiled. */
export const ignoredMax = 100;

/** One entry of an uploaded list: the cells of the wanted columns, '' for absent ones, or why it cannot be read. */
export type ListRow = { line: number; cells: readonly string[] } | { line: number; error: string };

/** Finds the entries of a list in the text of a file. */
export interface ListReader {
  /** Why the whole file cannot be read, once that is known. */
  readonly error: string | null;
  /** The names of columns that are not wanted, once they are known. */
  readonly ignored: Iterable<string>;
  /** What the values of those columns look like, by name. */
  readonly profiles: ReadonlyMap<string, ColumnProfile>;
  /** @returns the entries that end in this text. Blank lines are skipped. */
  push(text: string, isLast: boolean): ListRow[];
}

const listTypes = ['text/csv', 'application/x-ndjson'] as const;
export type ListType = (typeof listTypes)[number];
