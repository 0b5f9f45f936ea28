import type { Refusal } from '../http/refusal.js';
import type { Place } from '../line/place.js';
import { english } from './english.js';
import { chinese } from './chinese.js';
import type { Language } from './language.js';

export const texts = { en: english, 'zh-CN': chinese };

/**
 * A text about the buyer's place in the waiting line and the units left. It includes the waiting time and the odds as soon as they are
 * known.
 */
export function placeText(place: Place, language: Language): string {
  const { places, odds } = texts[language];
  const text = places[place.state](place);
  return place.odds ? joined(language, text, odds[place.odds]) : text;
}

/** Chinese has no spaces between sentences. */
export const joined = (language: Language, ...sentences: string[]): string =>
  sentences.join(language === 'en' ? ' ' : '');

/** A text for the buyer: why an action failed, and what to do. */
export function refusalText(refusal: Refusal, language: Language): string {
  // A newer gateway may have codes that this package does not know.
  const write = texts[language].refusals[refusal.code] ?? texts[language].refusals.INTERNAL;
  return typeof write === 'string' ? write : (write as (refusal: Refusal) => string)(refusal);
}
