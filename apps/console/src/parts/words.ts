import { formatCount, type Language } from '@floodgate/client';

/** `1 order`, `2,000 orders`: a count with its English noun. */
export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${formatCount(count)} ${count === 1 ? one : many}`;

/** A message of the API that has no code, and the console's sentences for it. `$1` is the first group of the pattern. */
export type Phrase = readonly [pattern: RegExp, english: string, chinese: string];

/** The sentence of the first phrase that fits an English message of the API, or null. */
export function reworded(phrases: readonly Phrase[], message: string, language: Language): string | null {
  for (const [pattern, english, chinese] of phrases) {
    const found = pattern.exec(message);
    if (found) return (language === 'en' ? english : chinese).replace(/\$(\d)/g, (_, at) => found[Number(at)] ?? '');
  }
  return null;
}
