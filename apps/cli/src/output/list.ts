import type { Call, Result } from '../command/command.js';
import { table, type Column } from './table.js';

/** Reads as many rows of a list as `--limit` says, and prints them as a table. */
export async function pagedTable<Row>(
  { gateway, options }: Call,
  path: string,
  columns: Column<Row>[],
): Promise<Result> {
  const rows = await gateway.list<Row>(path, options['limit'] as number);
  return {
    value: rows,
    lines: [...table(columns, rows.items), ...(rows.more ? ['(there is more: raise --limit)'] : [])],
  };
}

/** The same for a list without pages. */
export async function wholeTable<Row>({ gateway }: Call, path: string, columns: Column<Row>[]): Promise<Result> {
  const rows = await gateway.get<{ items: Row[] }>(path);
  return { value: rows, lines: table(columns, rows.items) };
}
