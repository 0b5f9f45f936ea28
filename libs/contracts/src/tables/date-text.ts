const yearFirst = /^(\d{4})[-/.年](\d{1,2})[-/.月](\d{1,2})(?!\d)/;
const yearLast = /^(\d{1,2})([-/.])(\d{1,2})\2(\d{4}|\d{2})(?![\d.])/;
const withMonthName = /^(?:\d{1,2}[ -][a-z]{3,9}[ -]|[a-z]{3,9} \d{1,2},? )(?:\d{4}|\d{2})$/i;

/** The days that a text can mean, each as its start in local time. `01/02/2024` has two, and a text without a date has none. */
function daysIn(text: string): number[] {
  const day = (year: string, month: string, date: string): number[] =>
    Number(month) > 12 || Number(date) > 31
      ? []
      : [new Date(Number(year.padStart(4, '20')), Number(month) - 1, Number(date)).getTime()];
  const iso = yearFirst.exec(text);
  if (iso) return day(iso[1]!, iso[2]!, iso[3]!);
  const [, first, separator, second = '', year = ''] = yearLast.exec(text) ?? [];
  if (first) return [...day(year, second, first), ...(separator === '.' ? [] : day(year, first, second))];
  return withMonthName.test(text) ? [Date.parse(text)].filter(Number.isFinite) : [];
}

export const isDate = (text: string): boolean => daysIn(text).length > 0;

/** Excel counts days, and this one was 1 January 1970. */
const unixEpochSerial = 25_569;

/** Rewrites a date that was saved as a number, such as Excel's `45322` or `20240131`, as `2024-01-31`. Otherwise null. */
export function dateInNumber(text: string): string | null {
  const [, serial] = /^([3-7]\d{4})(?:[.,]\d+)?$/.exec(text) ?? [];
  if (serial) return new Date((Number(serial) - unixEpochSerial) * 86_400_000).toISOString().slice(0, 10);
  return /^(20\d\d)([01]\d)([0-3]\d)$/.exec(text)?.slice(1).join('-') ?? null;
}

/** Whether a date can mean a day before today. */
export const mayBePast = (text: string): boolean => daysIn(text).some((day) => day < new Date().setHours(0, 0, 0, 0));

/** Whether a date can mean a day after today. */
export const mayBeFuture = (text: string): boolean => daysIn(text).some((day) => day > Date.now());
