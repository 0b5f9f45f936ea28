/** The amount in fen of a text such as `88.88`. Null if it is no amount of yuan. */
export function fenOf(yuan: string | undefined): number | null {
  const [, whole, part = ''] = /^(\d{1,12})(?:\.(\d{1,2}))?$/.exec(yuan ?? '') ?? [];
  return whole === undefined ? null : Number(whole) * 100 + Number(part.padEnd(2, '0'));
}

export const yuanOf = (fen: number): string => `${Math.floor(fen / 100)}.${String(fen % 100).padStart(2, '0')}`;

/** China has one time zone, eight hours ahead of UTC, and no summer time. */
const aheadMs = 8 * 3_600_000;

/** The time in China as `2026-12-23 17:05:09`. */
export const chinaTime = (ms: number): string => new Date(ms + aheadMs).toISOString().slice(0, 19).replace('T', ' ');

export const chinaDay = (ms: number): string => chinaTime(ms).slice(0, 10);

/** The epoch milliseconds of a time in China. NaN if it is no time. */
export const fromChinaTime = (text: string): number => Date.parse(`${text.slice(0, 19).replace(' ', 'T')}+08:00`);
