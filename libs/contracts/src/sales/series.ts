const dayMs = 86_400_000;

/** Whether openings at this interval follow the local clock. Others are a fixed time apart. */
export const keepsLocalTime = (intervalMs: number): boolean => intervalMs % dayMs === 0;

/**
 * The opening that comes `step` intervals after the first. An interval of whole days keeps the local time across a clock change. A time
 * that the change skips moves forward with the clock, and one that it repeats means its first occurrence.
 * @param timeZone an IANA name
 */
export function repeatedOpeningMs(firstMs: number, intervalMs: number, step: number, timeZone: string): number {
  if (step === 0 || !keepsLocalTime(intervalMs)) return firstMs + step * intervalMs;
  const localMs = firstMs + utcOffsetMs(firstMs, timeZone) + step * intervalMs;
  const byOffsetAt = (ms: number): number => localMs - utcOffsetMs(ms, timeZone);
  const beforeChange = byOffsetAt(localMs - dayMs);
  return [beforeChange, byOffsetAt(localMs + dayMs)].find((ms) => byOffsetAt(ms) === ms) ?? beforeChange;
}

const formats = new Map<string, Intl.DateTimeFormat>();

/** How far a zone's clocks are ahead of UTC at a moment. Throws a RangeError for an unknown zone. */
export function utcOffsetMs(atMs: number, timeZone: string): number {
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
  formats.set(timeZone, format);
  return writtenOffsetMs(format.format(atMs));
}

/** The offset at the end of a text, such as `+05:30`. 0 if there is none. */
export function writtenOffsetMs(text: string): number {
  const [, sign = '+', hours = 0, minutes = 0] = /([+-])(\d\d):(\d\d)$/.exec(text) ?? [];
  return Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}
