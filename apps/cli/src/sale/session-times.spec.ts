import { expect, it } from '@jest/globals';
import { openingsOf } from './session-times.js';

const daily = { every: 1_440, count: 2 };
const berlin = '2030-03-30T10:00:00+01:00';

it("daily sessions keep the local time of the named zone, or of this computer's", () => {
  const expected = [Date.parse(berlin), Date.parse('2030-03-31T10:00:00+02:00')];
  expect(openingsOf(berlin, { ...daily, timeZone: 'Europe/Berlin' }, 'UTC')).toEqual(expected);
  expect(openingsOf(berlin, daily, 'Europe/Berlin')).toEqual(expected);
  expect(openingsOf('2030-03-30T10:00:00Z', daily, 'Europe/Berlin')[1]).toBe(Date.parse('2030-03-31T10:00:00Z'));
});

it('a daily series is refused if its zone is unknown, and an hourly one needs none', () => {
  expect(() => openingsOf(berlin, daily, 'UTC')).toThrow('--time-zone');
  expect(() => openingsOf(berlin, { ...daily, timeZone: 'Europe/Atlantis' })).toThrow('is not a time zone');
  expect(openingsOf(berlin, { every: 60, count: 2 }, 'UTC')[1]).toBe(Date.parse(berlin) + 3_600_000);
});
