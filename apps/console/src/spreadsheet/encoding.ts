import type { Encoding } from './sheet.js';

/** So many bytes, from the first one that is not ASCII, show the script. */
const sampleBytes = 20_000;

/** The byte pairs of the everyday characters in each encoding of East Asia. If two fit equally, the first one is taken. */
const everyday: readonly (readonly [Encoding, RegExp])[] = [
  ['gb18030', /^[\xA1-\xA3\xB0-\xD7][\xA1-\xFE]$/],
  ['big5', /^[\xA1\xA4-\xC6][\x40-\x7E\xA1-\xFE]$/],
  ['shift_jis', /^[\x81-\x83\x88-\x98][\x40-\xFC]$/],
];
const shareMin = 0.7;

/** The encoding that the bytes of a text file show. */
export function encodingOf(bytes: Uint8Array): Encoding {
  const [first = 0, second = 0] = bytes;
  if (bytes.length > 1) {
    if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
    if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  }
  if (isValid('utf-8', bytes)) return 'utf-8';
  const from = Math.max(0, bytes.findIndex((byte) => byte >= 0x80) - 1);
  const sample = String.fromCharCode(...bytes.subarray(from, from + sampleBytes));
  const asian = asianEncoding(sample);
  if (asian && isValid(asian, bytes)) return asian;
  const shareIn = (pattern: RegExp): number => lengthOf(sample, pattern) / lengthOf(sample, /[\x80-\xFF]+/g);
  if (shareIn(/[\xC0-\xFF][\xE0-\xFF]{2,}/g) >= shareMin) return 'windows-1251';
  // In Chinese text, bytes above 0x80 stand together. In European text, they are single letters with accents.
  return shareIn(/[\x80-\xFF]{2,}/g) > 0.5 && isValid('gb18030', bytes) && !/[a-z][\xC0-\xFF]{2}[a-z]/.test(sample)
    ? 'gb18030'
    : 'windows-1252';
}

/** An accent and the letter after it can look like one such character, but not like two in a row. */
function asianEncoding(sample: string): Encoding | null {
  const words = sample.match(/(?:[\x81-\xFE][\x40-\xFE])+/g) ?? [];
  if (!words.some(({ length }) => length > 2)) return null;
  const pairs = words.flatMap((word) => word.match(/../gs) ?? []);
  const [best] = everyday
    .map(([encoding, pattern]) => ({
      encoding,
      share: pairs.filter((pair) => pattern.test(pair)).length / pairs.length,
    }))
    .toSorted((a, b) => b.share - a.share);
  return best && best.share >= shareMin ? best.encoding : null;
}

const lengthOf = (text: string, pattern: RegExp): number => text.match(pattern)?.join('').length ?? 0;

function isValid(encoding: Encoding, bytes: Uint8Array): boolean {
  try {
    new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}
