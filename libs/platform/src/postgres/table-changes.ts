/** `FOR UPDATE OF` and `DO UPDATE SET` also match, and give words that are no tables. */
const write = /\b(?:INSERT\s+INTO|UPDATE|DELETE\s+FROM)\s+"?(\w+)/g;

const tablesByStatement = new Map<string, readonly string[]>();
const changedAtMs = new Map<string, number>();

const tablesOf = (text: string): string[] => [...new Set(text.matchAll(write).map(([, table]) => table!))];

/**
 * Notes that a statement has affected or returned rows, so the tables that it writes may have changed. This is only a hint for jobs: it
 * misses what triggers and other processes write.
 */
export function noteChanges({ name, text }: { name?: string | undefined; text: string }): void {
  let tables = name === undefined ? tablesOf(text) : tablesByStatement.get(name);
  if (!tables) tablesByStatement.set(name!, (tables = tablesOf(text)));
  for (const table of tables) changedAtMs.set(table, performance.now());
}

/** When this process last changed one of these tables, on the clock of `performance.now()`. */
export const lastChangeMs = (tables: readonly string[]): number =>
  Math.max(...tables.map((table) => changedAtMs.get(table) ?? -Infinity));
