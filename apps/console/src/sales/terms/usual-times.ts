import { isRaffle } from '@floodgate/client';
import { localTime } from '../../parts/local-time.js';
import type { FormValues } from './terms.js';

const hourMs = 3_600_000;
const entryHours = 72;
/** If a fifth of the winners do not pay, four rounds sell all but 2 of 1,000 units. */
const usualRounds = 4;
const collectHours = 7 * 24;

const msOf = (local: string): number => new Date(local).getTime();

/** Empty if the time or the hours are not known yet. */
function later(local: string, hours: number): string {
  const ms = msOf(local) + hours * hourMs;
  return hours > 0 && new Date(ms).getFullYear() <= 9_999 ? localTime(new Date(ms).toISOString()) : '';
}

/** Most races are short, so an hour is a good beginning. */
const usual = {
  entriesCloseAt: ({ mode, opensAt }: FormValues) => (isRaffle({ mode }) ? later(opensAt, entryHours) : ''),
  closesAt: ({ mode, opensAt, entriesCloseAt, paymentHours }: FormValues) =>
    isRaffle({ mode }) ? later(entriesCloseAt, usualRounds * Number(paymentHours)) : later(opensAt, 1),
  collectBy: ({ kind, closesAt }: FormValues) => (kind === 'pickup' ? later(closesAt, collectHours) : ''),
};

/** Fills in the times that follow from other fields. They keep following these until somebody chooses another time. */
export function withUsualTimes(before: FormValues, after: FormValues): FormValues {
  const next = { ...after };
  for (const name of ['entriesCloseAt', 'closesAt', 'collectBy'] as const) {
    const old = usual[name](before);
    const now = usual[name](next);
    const isChosen = after[name] !== before[name] || (before[name] !== '' && before[name] !== old);
    if (!isChosen && now !== old) next[name] = now;
  }
  return next;
}

/** How often a unit of a raffle can go to a winner, if no winner pays. Not a number while a field is empty. */
export const roundsOf = ({ entriesCloseAt, closesAt, paymentHours }: FormValues): number =>
  Math.ceil((msOf(closesAt) - msOf(entriesCloseAt)) / ((Number(paymentHours) || NaN) * hourMs));
