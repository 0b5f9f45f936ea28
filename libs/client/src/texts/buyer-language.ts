import { languageFiles } from '../languages/list.js';
import type { Language } from './language.js';
import { addTranslation } from './translation.js';

/** A language of buyers' pages and mails. Those beyond `Language` need `loadLanguage`. */
export type BuyerLanguage = Language | keyof typeof languageFiles;

const languages: Record<BuyerLanguage, { name: string; isComplete: boolean; load?: () => Promise<object> }> = {
  en: { name: 'English', isComplete: true },
  'zh-CN': { name: '简体中文', isComplete: true },
  ...languageFiles,
};

export const buyerLanguages = (): BuyerLanguage[] => Object.keys(languages) as BuyerLanguage[];

/** The name in the language itself, such as `Deutsch`. */
export const languageName = (language: BuyerLanguage): string => languages[language].name;

/** Whether the language needs no English texts for its gaps. */
export const hasAllTexts = (language: BuyerLanguage): boolean => languages[language].isComplete;

const withoutRegion = (tag: string): string | undefined => tag.toLowerCase().split(/[-_]/)[0];

/** The first of these tags that has texts, also for another region; English if none has. */
export function buyerLanguage(wanted: readonly string[] = globalThis.navigator?.languages ?? []): BuyerLanguage {
  const known = buyerLanguages();
  const [first = 'en'] = wanted.flatMap(
    (tag) => known.find((one) => one === tag) ?? known.filter((one) => withoutRegion(one) === withoutRegion(tag)),
  );
  return first;
}

/** Loads the file of a language, if it has one. @returns the language to use: English if the file cannot be loaded */
export async function loadLanguage(language: BuyerLanguage): Promise<BuyerLanguage> {
  try {
    addTranslation(language, (await languages[language].load?.()) ?? {});
    return language;
  } catch {
    return 'en';
  }
}
