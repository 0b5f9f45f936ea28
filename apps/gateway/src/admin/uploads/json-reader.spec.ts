import { describe, expect, it } from '@jest/globals';
import { JsonReader } from './json-reader.js';
import { invitationLayout, rowCharactersMax } from '@floodgate/contracts/tables';

const newReader = (): JsonReader =>
  new JsonReader({
    columns: [
      { name: 'code', rule: invitationLayout.rules.code },
      { name: 'uses', rule: invitationLayout.rules.uses, optional: true, integer: true },
    ],
    states: invitationLayout.others,
  });

/** Reads a file in pieces of this size. Returns the entries as `line cells` or `line error`. */
function shown(file: string, size = 7): string[] {
  const reader = newReader();
  const entries = [];
  for (let at = 0; at < file.length; at += size) entries.push(...reader.push(file.slice(at, at + size), false));
  entries.push(...reader.push('', true));
  return entries.map((entry) => {
    if ('cells' in entry) return `${entry.line} ${entry.cells.join(' ')}`.trim();
    return `${entry.line} ${typeof entry.error === 'string' ? entry.error : entry.error.reason}`;
  });
}

const rows = [
  { code: 'A"1', uses: 2, note: '{' },
  { code: 'B\\', note: { more: ['}'] } },
];

describe('JSON', () => {
  it.each([
    ['on one line each', `${JSON.stringify(rows[0])}\n\n${JSON.stringify(rows[1])}`, [1, 3]],
    ['with other names of members', '{"Code":"A\\"1","USES":2}\n{"code":"B\\\\"}\n', [1, 2]],
    ['as an array on one line', JSON.stringify(rows), [1, 2]],
    ['as an array over several lines', `\n${JSON.stringify(rows, null, 2)}\n`, [1, 2]],
  ])('%s has the same entries', (_, file, lines) => {
    for (const size of [1, 7, 1_000]) expect(shown(file, size)).toEqual([`${lines[0]} A"1 2`, `${lines[1]} B\\`]);
  });

  it.each(['{"code":"', '[{"code":"'])('with an endless value after %s is not kept in memory', (start) => {
    const reader = newReader();
    const entries = [start, 'x'.repeat(2 * rowCharactersMax), '"}'].flatMap((text) => reader.push(text, false));
    entries.push(...reader.push('', true));
    expect(entries).toEqual([{ line: 1, error: expect.stringContaining('is longer than') }]);
  });

  it('may be an array of texts', () => {
    expect(shown('["A1",\n "B2"]')).toEqual(['1 A1', '2 B2']);
    expect(shown('[]')).toEqual([]);
  });

  it.each([
    ['{"code":1}', '1 the code must be a string in double quotes'],
    ['{"code":"a","uses":"2"}', '1 the uses must be an integer'],
    ['{"code":"a","Code":"b"}', '1 has two fields that could be the code: choose one with the `column` option'],
    ['{"code":"a"', '1 is not valid JSON: write one object on each line, or an array'],
    ['{"code":"a","redeemed":true}', '1 row-marked-unusable'],
    ['{"codes":["a","b"]}', '1 has a list inside: upload only that list, from `[` to `]`'],
    ['{"data":[{"code":"a"}],"total":1}', '1 has a list inside: upload only that list, from `[` to `]`'],
    ['"a"\n7', '2 is not a JSON object'],
    ['{"code":null}', '1'],
  ])('%j gets an error', (file, last) => {
    expect(shown(file).at(-1)).toBe(last);
  });

  it.each([
    ['was cut off', '[{"code":"A1"},\n{"code":"B'],
    ['was cut off after an object', '[{"code":"A1"}'],
  ])('an array that %s keeps the objects before that place', (_, file) => {
    expect(shown(file, 10_000)).toEqual(['1 A1', expect.stringMatching(/^2 .*the rest was skipped$/)]);
  });
});
