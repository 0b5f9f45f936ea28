import { areOnTheirWay, formatTime, textTable, type BuyerLanguage } from '@floodgate/client';
import { LanguageContext } from '@floodgate/pages';
import { useContext } from 'preact/hooks';
import { chinese } from './chinese.js';
import { english, type TextTable } from './english.js';

export const pageTexts = textTable('storefront', { en: english, 'zh-CN': chinese });

export interface Words {
  language: BuyerLanguage;
  t: TextTable;
  /** A time as people write it. */
  time: (iso: string) => string;
  /** When more units come, or that they are on their way. @param asOf the platform's time */
  more: (nextUnitsAt: string, asOf: string) => string;
  /** `10 minutes`, in words. */
  duration: (seconds: number) => string;
}

export function useWords(): Words {
  const language = useContext(LanguageContext);
  const t = pageTexts(language);
  return {
    language,
    t,
    more: (iso, asOf) => (areOnTheirWay(iso, asOf) ? t.moreComing : t.moreAt(formatTime(iso, language))),
    time: (iso) => formatTime(iso, language),
    duration: (seconds) => durationText(seconds, t),
  };
}

/** The length of time in the largest unit in which it is a whole number. */
function durationText(seconds: number, { units }: Pick<TextTable, 'units'>): string {
  if (seconds % 3_600 === 0) return units.hours(seconds / 3_600);
  return seconds % 60 === 0 ? units.minutes(seconds / 60) : units.seconds(seconds);
}
