/** The languages that need no file of their own. */
export type Language = 'en' | 'zh-CN';

/** English or Chinese, whichever the browser names first; otherwise English. `buyerLanguage` also knows the other languages. */
export function browserLanguage(wanted: readonly string[] = globalThis.navigator?.languages ?? []): Language {
  for (const tag of wanted) {
    if (/^zh\b/i.test(tag)) return 'zh-CN';
    if (/^en\b/i.test(tag)) return 'en';
  }
  return 'en';
}
