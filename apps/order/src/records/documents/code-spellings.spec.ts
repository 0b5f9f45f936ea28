import { expect, it } from '@jest/globals';
import { spellingsOf } from './code-spellings.js';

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
