import { codesWithPin, codeText, quotedText } from '@floodgate/contracts';
import { layoutsOf } from './code-layouts.js';

/** Merchants print long codes in groups of these sizes. */
const groupSizes = [3, 4, 5];

/**
 * The texts that a merchant may have imported for a code that somebody quotes. Only fingerprints of the exact texts are stored, so the
 * search tries each spelling: without the PIN, in capitals and small letters, and with other blanks and dashes.
 */
export function spellingsOf(text: string): string[] {
  const exact = codeText(text);
  const quoted = quotedText(text);
  // No fingerprint contains a PIN. It is not compared either, so that a search cannot be used to guess it.
  const codes = [quoted, quoted.replace(/[ ,;(]+PIN(?![a-z]).*$/i, '')];
  const shapes = codes.flatMap(shapesOf).flatMap(casesOf);
  const [withPin] = codesWithPin(exact).slice(-1);
  return [...new Set([exact, exact.normalize('NFD'), withPin?.code ?? exact, ...shapes])];
}

/** The same for a counter. It can try many more places for the dashes, because it looks at one merchant's codes. A PIN stays. */
export function counterSpellingsOf(text: string): string[] {
  const quoted = quotedText(text);
  return [...new Set([...shapesOf(quoted), ...layoutsOf(quoted.replaceAll(/[ -]/g, ''))].flatMap(casesOf))];
}

const casesOf = (code: string): string[] => [code, code.toUpperCase(), code.toLowerCase()];

function shapesOf(code: string): string[] {
  const bare = code.replaceAll(/[ -]/g, '');
  const groups = groupSizes
    .filter((size) => /^[a-z\d]{1,40}$/i.test(bare) && bare.length % size === 0)
    .map((size) => bare.match(new RegExp(`.{${size}}`, 'g'))!);
  const joined = [code.split(/[ -]+/), ...groups].flatMap((parts) => [parts.join('-'), parts.join(' ')]);
  return [code, code.replaceAll(' ', ''), bare, ...joined];
}
