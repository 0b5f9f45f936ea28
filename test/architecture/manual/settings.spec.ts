import { describe, expect, it } from '@jest/globals';
import { withoutComments } from '../source.js';
import { pages, sources } from './markdown.js';

/** Settings have this form. So do problem codes and states, which must exist too. */
const upperCaseName = /(?<![\w%])[A-Z][A-Z\d]*_[A-Z\d_]*/g;
const inCode = new Set(sources.flatMap((file) => withoutComments(file).match(upperCaseName) ?? []));

/** Words that the reader replaces with a value. */
const placeholders =
  /^(?:(?:YOUR|TO)_\w+|(?:SALE|ITEM|ORDER|LETTER|ACTIVITY|MERCHANT|RESERVATION|PAYMENT|TRADE)_(?:ID|NO|\d)|NAME_FILE)$/;
/** A loop in docs/runbooks/README.md sets these variables of the shell. */
const ofRunbooks = /^INTERNAL_(?:GATEWAY|SECKILL|ORDER|PROMOTION|FULFILMENT|NOTIFICATION)$/;

describe('settings and codes in pages', () => {
  it('exist in the code', () => {
    expect(pages.flatMap(({ path, text }) => unknownNames(text).map((name) => `${path}: ${name}`))).toEqual([]);
  });
});

function unknownNames(text: string): string[] {
  const isOwnVariable = (name: string): boolean =>
    new RegExp(String.raw`\b${name} ?=`).test(text) && new RegExp(String.raw`(?:\$\{?|env\.)${name}\b`).test(text);
  return [...new Set(text.match(upperCaseName))].filter(
    (name) => !isKnown(name) && !placeholders.test(name) && !ofRunbooks.test(name) && !isOwnVariable(name),
  );
}

/** Every setting can also be read from a file. A name that ends with `_` stands for all that begin so. */
function isKnown(name: string): boolean {
  if (name.endsWith('_')) return [...inCode].some((known) => known.startsWith(name));
  return inCode.has(name) || inCode.has(name.replace(/_FILE$/, ''));
}
