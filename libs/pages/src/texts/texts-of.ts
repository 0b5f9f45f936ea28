import { textTable, type BuyerLanguage, type CheckedSection, type SameKeys, type TextsIn } from '@floodgate/client';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';

/** The language of the page or of the element. */
export const LanguageContext = createContext<BuyerLanguage>('en');

/** A missing or an additional key in Chinese does not compile. */
interface Tables<Texts> {
  en: Texts;
  'zh-CN': SameKeys<NoInfer<Texts>>;
}

/** Makes a hook that returns texts for staff in the language of the page. They exist only in English and Chinese. */
export function textsOf<Texts extends object>(tables: Tables<Texts>): () => Texts {
  return () => tables[useContext(LanguageContext) === 'zh-CN' ? 'zh-CN' : 'en'] as Texts;
}

/** Makes a hook that returns texts for buyers in the language of the page. @param section their name in the file of each language */
export function buyerTextsOf<Section extends string, Texts extends object>(
  section: CheckedSection<Section, Texts>,
  tables: Tables<Texts>,
): { (): Texts; table: TextsIn<Texts> } {
  const table = textTable<Section, Texts>(section, tables);
  return Object.assign(() => table(useContext(LanguageContext)), { table });
}
