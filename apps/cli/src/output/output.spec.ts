import { describe, expect, it } from '@jest/globals';
import { jsonText, plainText } from './plain-text.js';
import { pairs, table } from './table.js';

describe('text for a terminal', () => {
  it('contains no control characters, even if titles or messages of others have some', () => {
    expect(plainText('a\u001b[2Jb\u0007c\u009b1md\u202ee\u2066f')).toBe('a?[2Jb?c?1md?e?f');
    expect(plainText('one\r\ntwo\nthree\tfour')).toBe('one two three four');
  });

  it('keeps all writing systems', () => {
    expect(plainText('中文 😀 é')).toBe('中文 😀 é');
  });

  it('is equal JSON without control characters', () => {
    const value = { a: '\u001b[2J\u009b1m\u007f', b: '中文' };
    expect(JSON.parse(jsonText(value))).toEqual(value);
    expect(jsonText(value).replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
  });
});

describe('a table', () => {
  const columns = [
    { head: 'name', cell: (row: { name: string | null; count: number | null }) => row.name, widthMax: 6 },
    { head: 'count', cell: (row: { count: number | null }) => row.count },
  ];

  it('has aligned columns, right-aligned numbers, a dash for null and no line breaks', () => {
    expect(
      table(columns, [
        { name: 'a', count: 7 },
        { name: 'two\nlines', count: 12_345 },
        { name: null, count: null },
      ]),
    ).toEqual(['NAME    COUNT', 'a           7', 'two l…  12345', '-           -']);
  });

  it('counts wide characters as a terminal does', () => {
    expect(
      table(columns, [
        { name: '限时', count: 1 },
        { name: 'abcd', count: 2 },
      ]),
    ).toEqual(['NAME  COUNT', '限时      1', 'abcd      2']);
  });

  it.each([
    ['Chinese punctuation', '（新）、。', 10],
    ['an emoji', '鞋👟', 4],
    ['a combining accent', 'cafe\u0301s', 5],
  ])('stays aligned with %s', (_, name, width) => {
    const [head, row] = table(columns, [{ name, count: 1 }]);
    expect([head, row]).toEqual([`${'NAME'.padEnd(width)}  COUNT`, `${name}      1`]);
  });

  it('can have more rows than a function takes arguments', () => {
    const rows = Array.from({ length: 200_000 }, (_, count) => ({ name: 'a', count }));
    expect(table(columns, rows).at(-1)).toBe('a     199999');
  });

  it('without rows has only its head', () => {
    expect(table(columns, [])).toEqual(['NAME  COUNT']);
  });

  it('of pairs is aligned too', () => {
    expect(
      pairs([
        ['id', 'x'],
        ['state', null],
        ['left', 0],
      ]),
    ).toEqual(['id     x', 'state  -', 'left   0']);
  });
});
