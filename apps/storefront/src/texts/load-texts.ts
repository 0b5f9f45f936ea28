import { addTexts, loadLanguage, type BuyerLanguage } from '@floodgate/client';
import { tables } from './words.js';

/** A buyer who has waited this long for a file is better off with English than with an empty page. */
const waitMsMax = 5_000;

/** Loads the texts of a language. @returns the language to show: English if the other one cannot be loaded */
export async function loadTexts(language: BuyerLanguage): Promise<BuyerLanguage> {
  const tooLate = new Promise<'en'>((resolve) => setTimeout(resolve, waitMsMax, 'en'));
  if (language !== 'zh-CN')
    return (await Promise.all([Promise.race([loadLanguage(language), tooLate]), loadEnglish()]))[0];
  // Chinese has all texts, so it needs no English ones.
  return (await Promise.race([loadChinese().catch(() => 'en'), tooLate])) === language ? language : loadEnglish();
}

async function loadEnglish(): Promise<'en'> {
  const { english, englishTexts } = await import('./english.js');
  tables.en = english;
  addTexts({ en: englishTexts });
  return 'en';
}

async function loadChinese(): Promise<'zh-CN'> {
  const { chinese, chineseTexts } = await import('./chinese.js');
  tables['zh-CN'] = chinese;
  addTexts({ 'zh-CN': chineseTexts });
  return 'zh-CN';
}
