/**
 * Writes array parameters in Postgres's own format. The driver runs several regular expressions per element, which took
 * half of the purchase service's time for a batch of a thousand orders with ten columns.
 */
export const numbers = (values: readonly number[]): string => `{${values.join(',')}}`;

/** Any strings, and nulls, for `text[]` and for types that are cast from it (`jsonb[]` from JSON texts). */
export function texts(values: readonly (string | null)[]): string {
  let array = '';
  let last: string | null = null;
  let element = 'NULL';
  for (const value of values) {
    // In a rush, most neighbours have the same state and the same cart, whose JSON is slow to escape.
    if (value !== last) element = value === null ? 'NULL' : quoted(value);
    last = value;
    array += array === '' ? element : `,${element}`;
  }
  return `{${array}}`;
}

const special = /["\\]/;
const quoted = (text: string): string => `"${special.test(text) ? text.replaceAll(/["\\]/g, '\\$&') : text}"`;
