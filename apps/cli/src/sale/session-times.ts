import { keepsLocalTime, repeatedOpeningMs, utcOffsetMs, writtenOffsetMs } from '@floodgate/contracts/series';
import type { OptionsOf, Parameter } from '../command/command.js';
import { integer } from '../command/options.js';
import { usageFailure } from '../failure.js';

const minuteMs = 60_000;

export const openingsParameter: Parameter = {
  name: 'openings',
  about: 'opening times, such as 2026-11-27T10:00:00+01:00,2026-11-28T10:00:00+01:00; with --every, only the first',
};

export const seriesOptions = [
  {
    flags: '--minutes <n>',
    about: 'session length (default: same as the sale)',
    parse: integer('--minutes', 1, 525_600),
  },
  { flags: '--every <minutes>', about: 'the interval between openings', parse: integer('--every', 1, 525_600) },
  { flags: '--count <n>', about: 'number of sessions, with --every', parse: integer('--count', 2, 100) },
  {
    flags: '--time-zone <name>',
    about: "the zone whose local time daily sessions keep, such as Europe/Berlin (default: this computer's)",
  },
] as const;

type Series = Partial<OptionsOf<typeof seriesOptions>>;

/** The openings of all sessions: as listed, or repeated from the first. */
export function openingsOf(
  list: string,
  { every, count, timeZone }: Series,
  ownZone = Intl.DateTimeFormat().resolvedOptions().timeZone,
): number[] {
  const given = list.split(',').map(timeOf);
  if (every === undefined && count === undefined) return given;
  if (every === undefined || count === undefined || given.length > 1)
    throw usageFailure('a series needs a single opening time, --every and --count');
  const intervalMs = every * minuteMs;
  const zone = keepsLocalTime(intervalMs) ? knownZone(timeZone ?? impliedZone(list, ownZone)) : 'UTC';
  return Array.from({ length: count }, (_, step) => repeatedOpeningMs(given[0]!, intervalMs, step, zone));
}

/** The times of copies of a sale. */
export function sessionsAt(
  openings: readonly number[],
  sale: { opensAt: string; closesAt: string },
  { minutes }: Series,
) {
  const lengthMs = minutes === undefined ? Date.parse(sale.closesAt) - Date.parse(sale.opensAt) : minutes * minuteMs;
  return openings.map((ms) => ({
    opensAt: new Date(ms).toISOString(),
    closesAt: new Date(ms + lengthMs).toISOString(),
  }));
}

/** An offset alone doesn't say when the clocks change, so it must be this computer's. */
function impliedZone(opening: string, ownZone: string): string {
  if (utcOffsetMs(Date.parse(opening), ownZone) === writtenOffsetMs(opening)) return ownZone;
  if (opening.endsWith('Z')) return 'UTC';
  throw usageFailure(`${opening} is not a local time in ${ownZone}: name its zone, as in --time-zone Europe/Berlin`);
}

function knownZone(name: string): string {
  try {
    utcOffsetMs(0, name);
    return name;
  } catch {
    throw usageFailure(`${JSON.stringify(name)} is not a time zone: use an IANA name, such as Europe/Berlin`);
  }
}

function timeOf(text: string): number {
  const ms = /T.*(?:Z|[+-]\d\d:\d\d)$/.test(text) ? Date.parse(text) : NaN;
  if (Number.isNaN(ms))
    throw usageFailure(`${JSON.stringify(text)} is not a valid time: use the format 2026-11-27T10:00:00+01:00`);
  return ms;
}
