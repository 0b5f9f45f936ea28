import { expect, it, jest } from '@jest/globals';
import { buyerLanguage, loadLanguage } from './buyer-language.js';
import { refusalText } from './built-in.js';
import { formatCount, formatDuration, formatMoney } from './format.js';
import type { TranslationErrors } from './translation-check.js';
import { addTranslation, textTable } from './translation.js';

const en = { title: 'Hat', left: (count: number) => `${count} left`, sizes: { s: 'Small', l: 'Large' } };

it('a text that a language lacks is English, also inside of a group', () => {
  const texts = textTable('hats', { en, 'zh-CN': { ...en, title: '帽子' } });
  expect(texts('eo')).toBe(en);
  addTranslation('eo', { hats: { title: 'Ĉapelo', sizes: { s: 'Malgranda' } } });
  expect(texts('eo')).toEqual({ title: 'Ĉapelo', left: en.left, sizes: { s: 'Malgranda', l: 'Large' } });
  expect([texts('en').title, texts('zh-CN').title]).toEqual(['Hat', '帽子']);
});

interface Wrong {
  titel: string;
  left: (count: string) => string;
  sizes: { s: () => string; xl: string };
}
/** The compiler finds exactly these faults: this does not compile with one more, or one less. */
void ({
  'hats.left': true,
  'hats.sizes.s': true,
} satisfies Record<TranslationErrors<Wrong, typeof en, 'hats'>, true>);
// German has more keys in this section.
textTable('mailLogin', { en: { sendCode: 'Send' }, 'zh-CN': { sendCode: '发送' } });
// @ts-expect-error In German, this text takes a parameter.
textTable('mailLogin', { en: { sentTo: 'Sent' }, 'zh-CN': { sentTo: '已发送' } });

it('the first known language is used, whatever its region', () => {
  const wanted = [['fr', 'de-AT', 'en'], ['', 'DE'], ['zh-TW', 'de'], ['den', 'constructor'], []];
  expect(wanted.map((tags) => buyerLanguage(tags))).toEqual(['de', 'de', 'zh-CN', 'en', 'en']);
});

it('German has its own numbers, prices and plurals', async () => {
  expect(await loadLanguage('de')).toBe('de');
  const wait = (retryAfterMs: number): string =>
    refusalText({ ok: false, code: 'RATE_LIMITED', detail: '', status: 429, scope: 'ip', retryAfterMs }, 'de');
  expect([wait(1_000), wait(2_000)]).toEqual([
    'Zu viele Versuche. Bitte warten Sie 1 Sekunde.',
    'Zu viele Versuche. Bitte warten Sie 2 Sekunden.',
  ]);
  expect(formatCount(12_345, 'de')).toBe('12.345');
  expect(formatMoney({ amount: 123_456, currency: 'EUR' }, 'de')).toBe('1.234,56\u00A0€');
  expect(formatDuration(172_800_000, 'de')).toMatch(/^2\sTg\. 0:00:00$/);
});

it("numbers have the format of the buyer's region", () => {
  const languages = jest.spyOn(globalThis.navigator, 'languages', 'get').mockReturnValue(['de-CH', 'de']);
  const texts = [formatMoney({ amount: 124_950, currency: 'CHF' }, 'de'), formatCount(12_345, 'de')];
  languages.mockRestore();
  expect(texts.join(' · ')).toMatch(/^CHF\s1['’]249\.50 · 12['’]345$/);
});
