import { expect, it } from '@jest/globals';
import { repeatedOpeningMs } from './series.js';

it.each([
  ['daily, into summer time', 'Europe/Berlin', '2030-03-30T10:00+01:00', 24, '2030-03-31T10:00+02:00'],
  ['weekly, out of summer time', 'America/New_York', '2030-10-30T20:00-04:00', 168, '2030-11-06T20:00-05:00'],
  ['across a change of half an hour', 'Australia/Lord_Howe', '2030-10-05T10:00+10:30', 24, '2030-10-06T10:00+11:00'],
  ['at a time that is skipped', 'Europe/Berlin', '2030-03-30T02:30+01:00', 24, '2030-03-31T03:30+02:00'],
  ['at a time that occurs twice', 'Europe/Berlin', '2030-10-26T02:30+02:00', 24, '2030-10-27T02:30+02:00'],
  ['hourly, at a fixed interval', 'Europe/Berlin', '2030-10-27T02:00+02:00', 1, '2030-10-27T02:00+01:00'],
  ['in UTC', 'UTC', '2030-03-30T10:00Z', 24, '2030-03-31T10:00Z'],
])('a session repeats %s', (_, zone, first, hours, second) => {
  expect(repeatedOpeningMs(Date.parse(first), hours * 3_600_000, 1, zone)).toBe(Date.parse(second));
});
