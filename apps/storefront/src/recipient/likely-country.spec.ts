import { expect, it } from '@jest/globals';
import { countryOf } from './likely-country.js';

it.each([
  ['en-US', 'Europe/Berlin', 'DE'],
  ['en-GB', 'Europe/Berlin', 'DE'],
  ['de', 'Europe/Vienna', 'AT'],
  ['en-US', 'America/Chicago', 'US'],
  ['zh-Hans-CN', 'Asia/Shanghai', 'CN'],
  ['de-CH', 'UTC', 'CH'],
  ['de-DE', 'Europe/Vienna', null],
  ['en-US', 'UTC', null],
  ['es-419', 'UTC', null],
])('a browser with %s in %s points to %s', (language, timeZone, country) => {
  expect(countryOf({ language, timeZone })).toBe(country);
});
