/**
 * An array parameter whose length the planner cannot see. For a short array, a plan of its own looks cheaper than the prepared one, so
 * Postgres would plan each call again. That takes longer than a statement that only looks up rows by their keys.
 */
export const hiddenLengthSql = (array: string): string => `(SELECT ${array})`;
