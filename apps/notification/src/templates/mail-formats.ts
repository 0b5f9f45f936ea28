import { chineseTime } from '@floodgate/client';
import { currencyDecimals, type MessageLanguage, type MessageSettingsView } from '@floodgate/contracts';
import QuickLRU from 'quick-lru';

/**
 * Replaces control characters, and those that change the direction of the text after them: a title must not imitate a line of ours, or
 * turn it around.
 */
export const oneLine = (text: string): string =>
  text.replaceAll(/[\p{Cc}\u2028\u2029\u202A-\u202E\u2066-\u2069]+/gu, ' ').trim();

/**
 * Keeps the formats that were used last. Making one takes 60 times as long as using it, and each order needs three.
 * @param make a format for a language, and a time zone or currency
 */
function keptFormats<Format>(
  make: (language: MessageLanguage, name: string) => Format,
): (language: MessageLanguage, name: string) => Format {
  const formats = new QuickLRU<string, Format>({ maxSize: 500 });
  return (language, name) => {
    const key = `${language} ${name}`;
    const format = formats.get(key) ?? make(language, name);
    formats.set(key, format);
    return format;
  };
}

const timeFormat = keptFormats(
  (language, timeZone) =>
    new Intl.DateTimeFormat(language === 'en' ? 'en-GB' : language, {
      timeZone,
      weekday: 'long',
      day: 'numeric',
      month: 'long',
      hour: '2-digit',
      minute: '2-digit',
      hourCycle: 'h23',
      timeZoneName: 'short',
    }),
);

const decimalsOf = (currency: string): number => currencyDecimals.get(currency) ?? 2;
export const moneyFormat = keptFormats((language, currency) => {
  const digits = decimalsOf(currency);
  const decimals = { minimumFractionDigits: digits, maximumFractionDigits: digits };
  return new Intl.NumberFormat(language, { style: 'currency', currency, ...decimals });
});

const percentFormat = keptFormats(
  (language) => new Intl.NumberFormat(language, { style: 'percent', maximumFractionDigits: 3 }),
);

const written = (format: Intl.DateTimeFormat, ms: number, language: MessageLanguage): string =>
  language === 'zh-CN' ? chineseTime(format, ms) : format.format(ms);

/** For example `Tuesday 22 December at 19:32 CET`. */
export const timeFor = (ms: number, { language, timeZone }: MessageSettingsView): string =>
  written(timeFormat(language, timeZone), ms, language);

const shortTimeFormat = keptFormats(
  (language, timeZone) =>
    new Intl.DateTimeFormat(language === 'en' ? 'en-GB' : language, {
      timeZone,
      day: 'numeric',
      month: 'short',
      hour: '2-digit',
      minute: '2-digit',
      hourCycle: 'h23',
      timeZoneName: 'short',
    }),
);

/** Short enough for a subject, for example `22 Dec, 19:32 CET`. */
export const shortTimeFor = (ms: number, { language, timeZone }: MessageSettingsView): string =>
  written(shortTimeFormat(language, timeZone), ms, language);

/** An email's subject: the news, and what it is about. */
export const subjectFor = (news: string, about: string, { language }: MessageSettingsView): string =>
  `${news}${language === 'zh-CN' ? '：' : ': '}${about}`;

/** For example `£12.34`, always with the currency's own number of decimals. */
export const moneyFor = (amount: number, currency: string, language: MessageLanguage): string =>
  moneyFormat(language, currency).format(amount / 10 ** decimalsOf(currency));

/** For example `7.7%`. */
export const percentFor = (rate: number, language: MessageLanguage): string =>
  percentFormat(language, '').format(rate / 100);

const dayFormat = keptFormats(
  (language, timeZone) =>
    new Intl.DateTimeFormat(language === 'en' ? 'en-GB' : language, { timeZone, dateStyle: 'long' }),
);

/** For example `22 December 2026`. */
export const dayFor = (ms: number, { language, timeZone }: MessageSettingsView): string =>
  dayFormat(language, timeZone).format(ms);
