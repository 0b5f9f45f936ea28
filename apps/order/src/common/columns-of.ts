import { texts } from '@floodgate/platform';

/** One array parameter for each of these properties, for a statement that makes rows of them with `unnest`. */
export const columnsOf = <Key extends string>(
  rows: readonly Record<NoInfer<Key>, string | number | boolean | null>[],
  ...keys: Key[]
): string[] => keys.map((key) => texts(rows.map((row) => (row[key] === null ? null : String(row[key])))));
