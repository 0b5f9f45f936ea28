import { expect, it } from '@jest/globals';
import { counterSpellingsOf, spellingsOf } from './code-spellings.js';

it.each([
  ['KINO-7F3A-0', 'KINO-7F3A-0'],
  [' kino-7f3a-0\u200b', 'KINO-7F3A-0'],
  ['KINO 7F3A 0', 'KINO-7F3A-0'],
  ['KINO - 7F3A - 0', 'KINO-7F3A-0'],
  ['ＫＩＮＯ－７Ｆ３Ａ–０', 'KINO-7F3A-0'],
  ['KI NO-7F 3A-0', 'KINO-7F3A-0'],
  ['KINO-7F3A-0 PIN 1234', 'KINO-7F3A-0'],
  ['kino-7f3a-0, pin: 1234', 'KINO-7F3A-0'],
  ['kino pink', 'KINO-PINK'],
  ['abcd efgh 1234', 'ABCDEFGH1234'],
  ['abcdefgh1234', 'ABCD-EFGH-1234'],
  ['ABCDE12345', 'abcde 12345'],
  ['aB3 x', 'aB3x'],
  ['Ｃａｆé PIN 1', 'Ｃａｆé'],
])('the quote "%s" leads to the code %s', (quoted, code) => expect(spellingsOf(quoted)).toContain(code));

it.each([
  ['k7pm2xqd9hta', 'K7PM-2XQD-9HTA'],
  ['k7pm 2xqd–9hta', 'K7PM-2XQD-9HTA'],
  ['ｇｉｆｔ１', 'GIFT-1'],
  ['AB-12', 'ab12'],
  ['Gift10x', 'Gift-10-x'],
  ['summerab12cd34ef56gh78', 'SUMMER-AB12-CD34-EF56-GH78'],
  ['6006491234567890', '6006 4912 3456 7890'],
  ['3F2504E04F8911D39A0C0305E82C3301', '3f2504e0-4f89-11d3-9a0c-0305e82c3301'],
])('at a counter, %s may mean %s', (typed, code) => expect(counterSpellingsOf(typed)).toContain(code));

it('no text has more than 4,000 spellings', () => {
  const counts = [20, 32, 200].map((length) => counterSpellingsOf('aB'.repeat(length / 2)).length);
  expect(Math.max(...counts)).toBeLessThanOrEqual(4_000);
});
