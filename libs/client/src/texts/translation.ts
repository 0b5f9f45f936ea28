import type { Language } from './language.js';
import type { CheckedSection, SameKeys } from './translation-check.js';

/** Returns the texts in a language. Those that the language lacks are English, and so are all until it is loaded. */
export interface TextsIn<Texts> {
  (language: string): Texts;
  /** The name under which the file of a language exports these texts. */
  section: string;
}

/** The exports of each loaded file. */
const translations = new Map<string, Partial<Record<string, unknown>>>();

export const addTranslation = (language: string, sections: object): void =>
  void translations.set(language, { ...translations.get(language), ...sections });

/** Adds one section in several languages, and returns its name. The storefront's build writes this call into each table. */
/* @__NO_SIDE_EFFECTS__ */
export function addSection(section: string, byLanguage: Record<string, object>): string {
  for (const [language, texts] of Object.entries(byLanguage)) addTranslation(language, { [section]: texts });
  return section;
}

/** A table of texts for buyers. It does not compile if the file of a language has wrong parameters in this section. */
/* @__NO_SIDE_EFFECTS__ */
export function textTable<Section extends string, Texts extends object>(
  section: CheckedSection<Section, Texts>,
  tables: { en: Texts; 'zh-CN': SameKeys<NoInfer<Texts>> },
): TextsIn<Texts> {
  const sameKeys: Record<Language, unknown> = tables;
  return splitTextTable<Section, Texts>(section, sameKeys as Record<Language, Texts>);
}

/** A table whose English and Chinese texts may be put into `tables` later, so that a page loads only one of them. */
/* @__NO_SIDE_EFFECTS__ */
export function splitTextTable<Section extends string, Texts extends object>(
  section: CheckedSection<Section, Texts>,
  tables: Partial<Record<Language, Texts>>,
): TextsIn<Texts> {
  const completed = new Map<string, Texts>();
  const textsIn = (language: string): Texts => {
    const texts = (language === 'zh-CN' && tables[language]) || tables.en;
    const translated = translations.get(language)?.[section];
    if (translated && !completed.has(language)) completed.set(language, withFallback(translated, texts) as Texts);
    const found = completed.get(language) ?? texts;
    if (!found) throw new Error(`No texts for "${section}": call addTexts first.`);
    return found;
  };
  return Object.assign(textsIn, { section });
}

const isGroup = (texts: unknown): texts is Record<string, unknown> =>
  typeof texts === 'object' && !Array.isArray(texts);

function withFallback(translated: unknown, english: unknown): unknown {
  if (!isGroup(translated) || !isGroup(english)) return translated ?? english;
  const keys = Object.keys({ ...english, ...translated });
  return Object.fromEntries(keys.map((key) => [key, withFallback(translated[key], english[key])]));
}
