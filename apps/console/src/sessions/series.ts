import type { Schemas } from '@floodgate/client';
import { repeatedOpeningMs } from '@floodgate/contracts/series';
import { isoOf, localTime } from '../parts/local-time.js';

type Sale = Pick<Schemas['Sale'], 'id' | 'state' | 'opensAt' | 'closesAt' | 'items' | 'audience' | 'activityId'>;
type Session = Pick<Schemas['Session'], 'opensAt' | 'closesAt' | 'state'>;

export type Rhythm = 'hour' | 'day' | 'week';
export type OpeningError = 'missing' | 'past' | 'twice' | 'overlap';

/** The API's limits of an activity: its unclosed sessions, and their items and listed accounts together. */
const sessionsMax = 100;
const sizeMax = 20_000;
/** The API's least pause between sessions, if a buyer gets only one. */
const pauseMs = 60_000;

const intervalsMs: Record<Rhythm, number> = { hour: 3_600_000, day: 86_400_000, week: 7 * 86_400_000 };

export const isDraft = ({ state }: Sale): boolean => state === 'DRAFT' || state === 'REJECTED';
/** A draft becomes the first session of a new activity. Any other sale is only the model. */
export const joins = (sale: Sale): boolean => isDraft(sale) && sale.activityId === undefined;
/** Only these sessions can still be submitted and approved. */
export const isUnclosed = ({ closesAt }: Pick<Session, 'closesAt'>): boolean => Date.parse(closesAt) > Date.now();
export const lengthMsOf = ({ opensAt, closesAt }: Sale): number => Date.parse(closesAt) - Date.parse(opensAt);

/** @param taken how many sessions already count towards the activity's limit */
export const copiesMax = (sale: Sale, taken = 0): number =>
  Math.min(sessionsMax - taken, Math.floor(sizeMax / (sale.items.length + (sale.audience?.accounts.length ?? 0)))) -
  Number(joins(sale));

const openingTimesOf = (sessions: readonly Session[]): number[] =>
  sessions.filter(({ state }) => state !== 'WITHDRAWN').map(({ opensAt }) => Date.parse(opensAt));

/** The next openings after that of the sale that are still ahead, and that no existing session has. */
export function openingsOf(
  sale: Sale,
  rhythm: Rhythm,
  count: number,
  nowMs: number,
  existing: readonly Session[] = [],
): string[] {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const taken = openingTimesOf(existing);
  const openings: string[] = [];
  for (let step = 1; openings.length < count; step++) {
    const atMs = repeatedOpeningMs(Date.parse(sale.opensAt), intervalsMs[rhythm], step, timeZone);
    if (atMs > nowMs && !taken.includes(atMs)) openings.push(localTime(new Date(atMs).toISOString()));
  }
  return openings;
}

export function openingErrors(
  sale: Sale,
  openings: readonly string[],
  isOneEach: boolean,
  nowMs: number,
  existing: readonly Session[] = [],
): (OpeningError | null)[] {
  const times = openings.map((opening) => Date.parse(opening));
  const own = joins(sale) ? [Date.parse(sale.opensAt)] : openingTimesOf(existing);
  return times.map((atMs, index) => {
    if (Number.isNaN(atMs)) return 'missing';
    if (atMs <= nowMs) return 'past';
    const distances = [...own, ...times.slice(0, index)].map((otherMs) => Math.abs(atMs - otherMs));
    if (distances.includes(0)) return 'twice';
    return isOneEach && distances.some((ms) => ms < lengthMsOf(sale) + pauseMs) ? 'overlap' : null;
  });
}

/** The new sessions, for the API. @param openings have no errors */
export const membersOf = (sale: Sale, openings: readonly string[]) => ({
  saleIds: joins(sale) ? [sale.id] : [],
  copyOf: sale.id,
  sessions: openings.map((opening) => ({
    opensAt: isoOf(opening),
    closesAt: new Date(Date.parse(opening) + lengthMsOf(sale)).toISOString(),
  })),
});
