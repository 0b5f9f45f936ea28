/** An escaped backslash, or the escape of NUL or of half a surrogate pair. JSON.stringify does not escape whole pairs. */
const escapes = /\\(?:\\|u0000|ud[89a-f][\da-f]{2})/g;

/** JSON for values that must be stored, whatever they contain. Characters that Postgres refuses in `jsonb` become U+FFFD. */
export const storableJson = (value: unknown): string =>
  JSON.stringify(value).replaceAll(escapes, (escape) => (escape === '\\\\' ? escape : '\\ufffd'));
