import { describe, expect, it } from '@jest/globals';
import { skuCharactersMax, skuSchema } from './sku.js';

const read = (text: unknown) => skuSchema.safeParse(text).data;

describe('a SKU', () => {
  it.each([
    '21730',
    'GIFT-10',
    'Tür 80×200 / weiß',
    '50 % off #3?',
    '热水壶 1.7L',
    '👩‍🚀 patch',
    '"quoted", \\ and <b>',
    '🎁'.repeat(skuCharactersMax),
  ])('may be %s', (text) => {
    expect(read(text)).toBe(text);
  });

  it('has no blanks at its ends, and one form for each letter', () => {
    expect(read('\t Tu\u0308r 1\u00a0\r\n')).toBe('T\u00fcr 1');
  });

  it.each([
    ['nothing', ''],
    ['blanks', ' \u00a0\t'],
    ['a null character', 'a\u0000b'],
    ['a line break', 'a\nb'],
    ['a tab', 'a\tb'],
    ['half a character', 'a\ud800'],
    ['text that is shown in reverse', 'a\u202eb'],
    ['a space without width', 'a\u200bb'],
    ['more characters than allowed', 'x'.repeat(skuCharactersMax + 1)],
    ['a number', 5],
  ])('is not %s', (_, text) => {
    expect(read(text)).toBeUndefined();
  });
});
