import { expect, it } from '@jest/globals';
import { restMs } from './rest.js';

it.each([
  [50, 99, 0],
  [50, 450, 200],
  [50, 20_000, 1_500],
  [2_000, 20_000, 10_000],
])('after %d ms of work at a load of %d per second, an export rests for %d ms', (workedMs, load, expected) => {
  expect(restMs(workedMs, load)).toBe(expected);
});
