import type { Language } from '@floodgate/client';

const formats = new Map<string, Intl.DateTimeFormat>();

/** `Fri 27 Nov, 10:00 CET`: a time in the zone of this device, with the zone. The year is there if it is another one. */
export function timeText(iso: string, language: Language, { withSeconds = false } = {}): string {
  const date = new Date(iso);
  const withYear = date.getFullYear() !== new Date().getFullYear();
  const name = `${language} ${withSeconds} ${withYear}`;
  // Making a format takes as long as using it a hundred times.
  const format =
    formats.get(name) ??
    new Intl.DateTimeFormat(language === 'en' ? 'en-GB' : language, {
      weekday: 'short',
      day: 'numeric',
      month: 'short',
      ...(withYear ? { year: 'numeric' } : {}),
      hour: '2-digit',
      minute: '2-digit',
      ...(withSeconds ? { second: '2-digit' } : {}),
      hourCycle: 'h23',
      timeZoneName: 'short',
    });
  formats.set(name, format);
  return format.format(date);
}
