import type { Schemas } from '@floodgate/client';
import { isoOf, localTime } from '../parts/local-time.js';

type Sale = Pick<Schemas['Sale'], 'id' | 'state' | 'opensAt' | 'closesAt' | 'items' | 'audience'>;

export type Rhythm = 'hour' | 'day' | 'week';
export type OpeningError = 'missing' | 'past' | 'twice' | 'overlap';

/** The API's limits of an activity: its sessions, and their items and listed accounts together. */
const sessionsMax = 100;
const sizeMax = 20_000;
/** The API's least pause between sessions, if a buyer gets only one. */
const pauseMs = 60_000;

/** A draft becomes the first session. Any other sale is only the model. */
export const joins = ({ state }: Sale): boolean => state === 'DRAFT' || state === 'REJECTED';
export const lengthMsOf = ({ opensAt, closesAt }: Sale): number => Date.parse(closesAt) - Date.parse(opensAt);

export const copiesMax = (sale: Sale): number =>
  Math.min(sessionsMax, Math.floor(sizeMax / (sale.items.length + (sale.audience?.accounts.length ?? 0)))) -
  Number(joins(sale));

/** The next openings after that of the sale that are still ahead. Days keep their time when summer time begins or ends. */
export function openingsOf(sale: Sale, rhythm: Rhythm, count: number, nowMs: number): string[] {
  const openings: string[] = [];
  for (let step = 1; openings.length < count; step++) {
    const date = new Date(sale.opensAt);
    if (rhythm === 'hour') date.setTime(date.getTime() + step * 3_600_000);
    else date.setDate(date.getDate() + step * (rhythm === 'week' ? 7 : 1));
    if (date.getTime() > nowMs) openings.push(localTime(date.toISOString()));
  }
  return openings;
}

export function openingErrors(
  sale: Sale,
  openings: readonly string[],
  isOneEach: boolean,
  nowMs: number,
): (OpeningError | null)[] {
  const times = openings.map((opening) => Date.parse(opening));
  const own = joins(sale) ? [Date.parse(sale.opensAt)] : [];
  return times.map((atMs, index) => {
    if (Number.isNaN(atMs)) return 'missing';
    if (atMs <= nowMs) return 'past';
    const distances = [...own, ...times.slice(0, index)].map((otherMs) => Math.abs(atMs - otherMs));
    if (distances.includes(0)) return 'twice';
    return isOneEach && distances.some((ms) => ms < lengthMsOf(sale) + pauseMs) ? 'overlap' : null;
  });
}

/** The sales of the new activity, for the API. @param openings have no errors */
export const membersOf = (sale: Sale, openings: readonly string[]) => ({
  saleIds: joins(sale) ? [sale.id] : [],
  copyOf: sale.id,
  sessions: openings.map((opening) => ({
    opensAt: isoOf(opening),
    closesAt: new Date(Date.parse(opening) + lengthMsOf(sale)).toISOString(),
  })),
});
