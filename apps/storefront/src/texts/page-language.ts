import { buyerLanguage, type BuyerLanguage } from '@floodgate/client';
import { deviceStorage, languageKey } from '@floodgate/pages';
import { useState } from 'preact/hooks';

let shown: BuyerLanguage = 'en';
let onShown: ((language: BuyerLanguage) => void) | undefined;

/** Shows the language that `?lang=` names, or that was chosen here before, or the browser's. */
export function startLanguage(): void {
  const url = new URL(location.href);
  const asked = url.searchParams.get('lang');
  if (!asked) return show();
  // The choice is stored instead: in the address, it would undo a later one at each reload.
  url.searchParams.delete('lang');
  history.replaceState(null, '', url);
  return chooseLanguage(buyerLanguage([asked, wanted()]));
}

export function chooseLanguage(language: string): void {
  deviceStorage.setItem(languageKey, language);
  return show();
}

export const shownLanguage = (): BuyerLanguage => shown;

/** The language of the page, for its root component. */
export function usePageLanguage(): BuyerLanguage {
  [, onShown] = useState(shown);
  return shown;
}

const wanted = (): BuyerLanguage => buyerLanguage([deviceStorage.getItem(languageKey) ?? '', ...navigator.languages]);

function show(): void {
  document.documentElement.lang = shown = wanted();
  onShown?.(shown);
}
