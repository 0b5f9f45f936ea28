import { addTexts, hasAllTexts, loadLanguage, type BuyerLanguage } from '@floodgate/client';
import { laterTexts, loadLaterTexts } from '@floodgate/pages';
import { tables } from './words.js';

/** A buyer who has waited this long for a file is better off with English than with an empty page. */
const waitMsMax = 5_000;

/** Loads the texts of a language. @returns the language to show: English if the other one cannot be loaded */
export async function loadTexts(language: BuyerLanguage): Promise<BuyerLanguage> {
  const tooLate = new Promise<'en'>((resolve) => setTimeout(resolve, waitMsMax, 'en'));
  const loading = language === 'zh-CN' ? loadChinese() : loadFile(language);
  const loaded = await Promise.race([loading.catch(() => 'en' as const), tooLate]);
  // index.html has preloaded English for a language that needs it.
  if (loaded === 'en' || !hasAllTexts(loaded)) await loadEnglish();
  return loaded;
}

async function loadFile(language: BuyerLanguage): Promise<BuyerLanguage> {
  const loaded = await loadLanguage(language);
  // The buyer changes the language of a page that already shows more than the first view.
  if (laterTexts.isNeeded) await loadLaterTexts();
  return loaded;
}

async function loadEnglish(): Promise<void> {
  const { english, englishTexts } = await import('./english.js');
  tables.en = english;
  addTexts({ en: englishTexts });
}

async function loadChinese(): Promise<'zh-CN'> {
  const { chinese, chineseTexts } = await import('./chinese.js');
  tables['zh-CN'] = chinese;
  addTexts({ 'zh-CN': chineseTexts });
  return 'zh-CN';
}
