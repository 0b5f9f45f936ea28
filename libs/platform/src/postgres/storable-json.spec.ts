import { expect, it } from '@jest/globals';
import { storableJson } from './storable-json.js';

it.each([
  ['NUL', 'a\u0000b', 'a\uFFFDb'],
  ['NUL after a backslash', '\\\u0000', '\\\uFFFD'],
  ['half a surrogate pair', '\uD83D-\uDE00', '\uFFFD-\uFFFD'],
  ['a whole pair', '😀', '😀'],
  ['text that looks like an escape', String.raw`C:\u0000\\ud800`, String.raw`C:\u0000\\ud800`],
])('replaces only what Postgres refuses, in names and values: %s', (_, given, stored) => {
  expect(JSON.parse(storableJson({ [given]: [given] }))).toEqual({ [stored]: [stored] });
});
