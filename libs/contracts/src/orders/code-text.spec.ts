import { describe, expect, it } from '@jest/globals';
import { codeText, entryCodeText } from './code-text.js';

describe('the text of a code', () => {
  it.each([
    ['A-1', 'A-1'],
    [' A-1\t', 'A-1'],
    ['\u00a0A 1\u202f', 'A 1'],
    ['\ufeffA-1\u200b\u200d', 'A-1'],
    ['Cafe\u0301', 'Caf\u00e9'],
    ['Caf\u00e9', 'Caf\u00e9'],
    ['a-1', 'a-1'],
    ['\u200b ', ''],
    // A control character is kept: it is an error in the file, not a blank.
    ['A-1\u0007', 'A-1\u0007'],
  ])('%j is %j', (typed, text) => {
    expect(codeText(typed)).toBe(text);
  });
});

describe('the text of an entry code', () => {
  it('does not depend on letter case, dashes, blanks or the width of characters', () => {
    const typed = [
      'SUMMER-2027',
      'summer-2027',
      ' Summer-2027 ',
      'SUMMER\u20132027',
      'summer 2027',
      'SUMMER2027',
      'ＳＵＭＭＥＲ-２０２７',
      'SUM\u00adMER-2027',
    ];
    expect(new Set(typed.map(entryCodeText))).toEqual(new Set(['summer2027']));
  });

  it('differs for other letters, and is never empty', () => {
    expect(entryCodeText('SUMMER-2028')).not.toBe(entryCodeText('SUMMER-2027'));
    expect(entryCodeText('Stra\u00dfe')).toBe(entryCodeText('STRASSE'));
    expect([entryCodeText('--'), entryCodeText('---')]).toEqual(['--', '---']);
  });
});
