import type { InputOf } from '@floodgate/contracts/api';
import type { Call, Result } from '../command/command.js';
import type { ItemOf, PagedOperation } from '../gateway/gateway.client.js';
import { table, type Column } from './table.js';

/** Reads as many rows of a list as `--limit` says, and prints them as a table. */
export async function pagedTable<N extends PagedOperation>(
  { gateway, options }: Call<unknown, { limit: number }>,
  name: N,
  input: InputOf<N>,
  columns: Column<ItemOf<N>>[],
): Promise<Result> {
  const rows = await gateway.list(name, input, options.limit);
  return {
    value: rows,
    lines: [...table(columns, rows.items), ...(rows.more ? ['(increase --limit to see more)'] : [])],
  };
}

/** Prints a list without pages. */
export const wholeTable = <Row>(list: { items: readonly Row[] }, columns: Column<Row>[]): Result => ({
  value: list,
  lines: table(columns, list.items),
});
