/** Letters that Unicode does not take apart into a plain letter and an accent. */
const plainLetters: Record<string, string> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ı: 'i',
};
/** Accents of Latin, Greek and Cyrillic letters, and the vowel marks of Hebrew and Arabic. Other marks are parts of letters. */
const accents = /[\u0300-\u036f\u0591-\u05c7\u064b-\u065f]/g;
/** Scripts without blanks between the words. */
const unspaced = String.raw`\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Thai}\p{scx=Lao}\p{scx=Khmer}\p{scx=Myanmar}`;
const runs = new RegExp(String.raw`[${unspaced}]+|(?:(?![${unspaced}])[\p{L}\p{N}\p{M}])+`, 'gu');
const isUnspaced = new RegExp(`^[${unspaced}]`, 'u');

/**
 * The words of a text in the form in which they are compared: without accents, capitals and punctuation. Where a script has no blanks
 * between its words, each character begins a word of two.
 */
export function searchWords(text: string): Set<string> {
  const plain = text
    .toLowerCase()
    .normalize('NFKD')
    .replace(accents, '')
    .replace(/[ßæœøłđðþı]/g, (letter) => plainLetters[letter]!)
    .normalize('NFC');
  const words = new Set<string>();
  for (const [run] of plain.matchAll(runs)) {
    if (!isUnspaced.test(run)) words.add(run.slice(0, wordLengthMax));
    else Array.from(run).forEach((character, at, all) => words.add(character + (all[at + 1] ?? '')));
  }
  return words;
}
/** Longer words are compared by their beginning. */
const wordLengthMax = 100;

/**
 * The Postgres query for texts that have, for each of these words, a word that begins with it. A single letter must be
 * a whole word, because too many words begin with it. Null if the text has no words.
 */
export function searchQuery(text: string): string | null {
  const words = [...searchWords(text)].slice(0, 20);
  return words.length === 0
    ? null
    : words.map((word) => `'${word}'${word.length > 1 || isUnspaced.test(word) ? ':*' : ''}`).join(' & ');
}
