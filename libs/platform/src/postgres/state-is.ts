/**
 * SQL for `column = state`, or for `column IN (states)`. For statements that find rows by their key, if a partial index
 * exists for the state.
 *
 * Postgres collects its statistics between the sales, when almost no row is in a passing state such as OPEN. So it
 * expects that the partial index is nearly empty, and would read all of it instead of looking up the key: in a rush,
 * all open payments for each payment. It does not compare a subquery with the condition of a partial index.
 */
export const stateIs = (column: string, ...states: readonly string[]): string =>
  stateIsAny(column, `ARRAY[${states.map((state) => `'${state}'`).join(', ')}]`);

/** The same for an array, which may be a parameter such as `$3`. */
export const stateIsAny = (column: string, states: string): string =>
  `${column} = ANY ((SELECT ${states}::text[])::text[])`;
