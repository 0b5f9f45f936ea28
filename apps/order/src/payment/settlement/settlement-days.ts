const dayMs = 86_400_000;
/** How many past days are compared, to catch up after the service was down over a weekend. */
const daysMax = 3;
/** A day is compared from 03:00 UTC on. WeChat Pay's bill is due an hour earlier, at 10:00 in China. */
export const comparedFromHour = 3;

/** The last whole days in UTC that are ready for their daily comparison, newest first. */
export const daysToCompare = (nowMs: number): string[] =>
  Array.from({ length: daysMax }, (_, back) =>
    new Date(nowMs - comparedFromHour * 3_600_000 - (back + 1) * dayMs).toISOString().slice(0, 10),
  );
