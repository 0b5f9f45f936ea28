import type { Money } from '../types.js';

/**
 * The currencies of ISO 4217 that do not have two decimals. `Intl` has other numbers of decimals, because it follows the habits of shops.
 */
const decimals: readonly [string, number][] = [
  ['BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF', 0],
  ['BHD IQD JOD KWD LYD OMR TND', 3],
  ['CLF UYW', 4],
];

/** How many decimals an amount in minor units has. */
export const currencyDecimals = (currency: string): number =>
  decimals.find(([codes]) => codes.includes(currency))?.[1] ?? 2;

/** English has one spelling for these in every region. Others follow the region, so Australians see their own dollars as `$`. */
const worldCurrencies = ['CNY', 'EUR', 'GBP', 'JPY', 'USD'];

/** `{ amount: 1999, currency: 'EUR' }` as `€19.99`. Swiss buyers read `CHF 1’249.50`, German ones `1.249,50 CHF`. */
export function formatMoney({ amount, currency }: Money, language: string): string {
  const digits = currencyDecimals(currency);
  const locale = language === 'en' && worldCurrencies.includes(currency) ? language : regionOf(language);
  return new Intl.NumberFormat(locale, {
    style: 'currency',
    currency,
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  }).format(amount / 10 ** digits);
}

/** `12345` as `12,345`, or as `12.345` in German. */
export const formatCount = (count: number, language = 'en'): string =>
  new Intl.NumberFormat(language === 'en' ? language : regionOf(language)).format(count);

/** Other languages abbreviate the word, because its form can depend on the sentence. */
function dayText(days: number, language: string): string {
  if (language === 'en') return `${days} ${days === 1 ? 'day' : 'days'}`;
  return language === 'zh-CN' ? `${days} 天` : days.toLocaleString(language, { style: 'unit', unit: 'day' });
}

/** For countdowns: `4:05`, `1:04:05` or `2 days 1:04:05`. Seconds are rounded up, so 0:00 means that the time is over. */
export function formatDuration(ms: number, language: string): string {
  const seconds = Math.max(0, Math.ceil(ms / 1_000));
  const days = Math.floor(seconds / 86_400);
  const hours = Math.floor(seconds / 3_600) % 24;
  const two = (value: number): string => String(value % 60).padStart(2, '0');
  const minutes = Math.floor(seconds / 60) % 60;
  const clock = days || hours ? `${hours}:${two(minutes)}` : String(minutes);
  return `${days ? `${dayText(days, language)} ` : ''}${clock}:${two(seconds)}`;
}

/** Languages in which `14:55` would be read as a time of day name the units of a countdown instead. */
const countdownUnits: Partial<Record<string, readonly [string, string, string]>> = { 'zh-CN': ['小时', '分', '秒'] };

/** What follows the hours, the minutes and the seconds of a countdown. */
export const countdownMarks = (language: string): readonly [string, string, string] =>
  countdownUnits[language] ?? [':', ':', ''];

/** A countdown as buyers expect it in their language: `14:55`, or `14分55秒` in Chinese. */
export function formatCountdown(ms: number, language: string): string {
  const [hours, minutes, seconds] = countdownMarks(language);
  return (
    formatDuration(ms, language)
      .replace(/:(?=.*:)/, hours)
      .replace(/:(?=\d+$)/, minutes) + seconds
  );
}

/** The buyer's region, if its language is that of the page: people with `en-GB` expect 23 December, others December 23. */
export const regionOf = (language: string): string =>
  globalThis.navigator?.languages?.find((one) => one.startsWith(language)) ?? language;

/** Hours and minutes in the buyer's time zone; with the day if it is not today. */
export function formatTime(time: string, language: string): string {
  const date = new Date(time);
  if (date.toDateString() === new Date().toDateString())
    return [date.getHours(), date.getMinutes()].map((part) => String(part).padStart(2, '0')).join(':');
  return date.toLocaleString(regionOf(language), {
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
    weekday: 'short',
    day: 'numeric',
    month: 'short',
  });
}

/** Whether the units that were due at this time are on their way. @param asOf the platform's time, if it is known */
export const areOnTheirWay = (nextUnitsAt: string, asOf?: string): boolean =>
  Date.parse(nextUnitsAt) <= (asOf ? Date.parse(asOf) : Date.now());
