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
  closesAt: ({ mode, kind, opensAt, entriesCloseAt, paymentHours }: FormValues) => {
    if (!isRaffle({ mode })) return later(opensAt, 1);
    const firstRound = kind === 'pickup' ? collectHours : Number(paymentHours);
    return later(entriesCloseAt, firstRound + (usualRounds - 1) * Number(paymentHours));
  },
  // A raffle must still run when its pickup ends, so that uncollected units go to the next numbers.
  collectBy: ({ mode, kind, entriesCloseAt, closesAt }: FormValues) =>
    kind === 'pickup' ? later(isRaffle({ mode }) ? entriesCloseAt : closesAt, collectHours) : '',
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
export function roundsOf({ kind, entriesCloseAt, closesAt, collectBy, paymentHours }: FormValues): number {
  const roundMs = (Number(paymentHours) || NaN) * hourMs;
  if (msOf(closesAt) <= msOf(entriesCloseAt)) return 0;
  const firstEndsMs = Math.max(msOf(entriesCloseAt) + roundMs, kind === 'pickup' ? msOf(collectBy) : 0);
  return 1 + Math.max(0, Math.ceil((msOf(closesAt) - firstEndsMs) / roundMs));
}
