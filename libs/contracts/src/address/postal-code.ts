import { addressFormatOf } from './countries.js';

/** The letters on a country's cars, where they differ from its code. Letters went abroad with them, and people still write `D-10115`. */
const carLetters: Readonly<Record<string, string>> = {
  AT: 'A',
  BE: 'B',
  DE: 'D',
  EE: 'EST',
  ES: 'E',
  FI: 'FIN',
  FR: 'F',
  HU: 'H',
  IT: 'I',
  LI: 'FL',
  LU: 'L',
  NO: 'N',
  PT: 'P',
  SE: 'S',
  SI: 'SLO',
};

/** No country has more characters, with its letters and separators. */
const lengthMax = 20;

/**
 * A postal code as its country writes it. People leave out or add separators and the country's letters: `00950` becomes `00-950` in Poland,
 * and `A-6020` becomes `6020` in Austria.
 * @param text in upper case
 * @returns null if the text is no postal code of this country
 */
export function postalCodeOf(text: string, country = ''): string | null {
  const { postalPattern, postalExample = '' } = addressFormatOf(country);
  if (postalPattern === undefined) return text;
  if (text.length > lengthMax) return null;
  const pattern = new RegExp(`^(?:${postalPattern})$`);
  const compact = text.replaceAll(/[\s.〒\p{Pd}ー−]/gu, '');
  const prefixes = [country, carLetters[country] ?? country].filter((letters) => compact.startsWith(letters));
  const codes = [compact, ...prefixes.map((letters) => compact.slice(letters.length))];
  // Some countries have letters before every code, such as `LV-1050`.
  const ownLetters = /^[A-Z]{2,}/.exec(postalExample)?.[0];
  if (ownLetters && postalPattern.startsWith(ownLetters) && /^\d/.test(compact)) codes.push(ownLetters + compact);
  const spellings = [...codes.map((code) => spelledLike(postalExample, code)), text, ...codes.flatMap(spellingsOf)];
  return spellings.find((one) => pattern.test(one)) ?? null;
}

/** Puts the example's separator at the same distance from the end, because British codes begin with two to four characters. */
function spelledLike(example: string, code: string): string {
  const [, separator, end] = /([ -])(\w+)$/.exec(example) ?? [];
  return end && code.length > end.length ? code.slice(0, -end.length) + separator + code.slice(-end.length) : code;
}

/** The code without a separator, and with one at each place, for forms that the example lacks, such as ZIP+4. */
function spellingsOf(code: string): string[] {
  const separated = (separator: string): string[] =>
    Array.from({ length: code.length - 1 }, (_, at) => code.slice(0, at + 1) + separator + code.slice(at + 1));
  return [code, ...separated('-'), ...separated(' ')];
}
