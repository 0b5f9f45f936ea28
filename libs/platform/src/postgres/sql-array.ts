/**
 * Writes array parameters in Postgres's own format. The driver runs several regular expressions per element, which took
 * half of the purchase service's time for a batch of a thousand orders with ten columns.
 */
export const numbers = (values: readonly number[]): string => `{${values.join(',')}}`;

/** Any strings, and nulls, for `text[]` and for types that are cast from it (`jsonb[]` from JSON texts). */
export function texts(values: readonly (string | null)[]): string {
  let array = '';
  for (const value of values) {
    if (array !== '') array += ',';
    if (value === null) array += 'NULL';
    else array += special.test(value) ? `"${value.replaceAll(/["\\]/g, '\\$&')}"` : `"${value}"`;
  }
  return `{${array}}`;
}

const special = /["\\]/;
