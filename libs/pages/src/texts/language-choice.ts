import { browserLanguage, type Language } from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';
import { deviceStorage } from '../storage.js';

export const languageKey = 'floodgate language';

/** The language of the console: what was chosen here before, otherwise the browser's. */
export const chosenLanguage = (): Language =>
  browserLanguage([deviceStorage.getItem(languageKey) ?? '', ...navigator.languages]);

/** @returns the language of the console, and how to choose another */
export function useLanguageChoice(): [Language, (language: Language) => void] {
  const [language, setLanguage] = useState(chosenLanguage);
  useEffect(() => {
    document.documentElement.lang = language;
  }, [language]);
  const choose = (chosen: Language): void => {
    deviceStorage.setItem(languageKey, chosen);
    setLanguage(chosen);
  };
  return [language, choose];
}
