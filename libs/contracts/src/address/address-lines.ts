import type { Recipient } from '../people/recipient.js';
import { addressFormatOf, countryName } from './countries.js';

/** Whether a text has only Latin letters. Signs such as the `º` of `nº 5` belong to them. */
export const isLatin = (text: string): boolean => !/[^\P{L}\p{Script=Latin}\p{Script=Common}]/u.test(text);

/**
 * An address as its country writes it on a parcel. A part that the country does not use gets a line of its own, so that nothing is lost.
 * @param language of the country's name
 */
export function addressLines(recipient: Recipient, language = 'en'): string[] {
  const { name, lines = [], city = '', region = '', postalCode = '', country } = recipient;
  const format = addressFormatOf(country);
  const layout = (isLatin(lines.join('') + city) && format.latinLayout) || format.layout;
  const { postalPrefix = '' } = format;
  const parts: Record<string, string> = {
    N: name,
    A: lines.join('\n'),
    C: city,
    // Beijing and Shanghai are their own provinces.
    S: region === city && layout.includes('%S%C') ? '' : region,
    Z: postalCode.toUpperCase().startsWith(postalPrefix) ? postalCode.slice(postalPrefix.length) : postalCode,
  };
  const unused = Object.keys(parts).flatMap((letter) => (layout.includes(`%${letter}`) ? [] : `%${letter}`));
  const written = [...layout.split('|'), ...unused].flatMap((line) => filled(line, parts).split('\n'));
  const land = country ? countryName(country, language) : '';
  // An address that ends with the name goes from the large to the small.
  return (layout.endsWith('%N') ? [land, ...written] : [...written, land]).filter(Boolean);
}

/** A line of a layout. An empty part is left out with the signs before it. */
function filled(line: string, parts: Readonly<Record<string, string>>): string {
  let text = '';
  for (const [, before = '', letter] of line.matchAll(/([^%]*)(?:%(.)|$)/g)) {
    const part = letter === undefined ? '' : parts[letter];
    if (part || letter === undefined) text += (text ? before : before.replace(/^[ ,/-]+/, '')) + part;
  }
  return text;
}
