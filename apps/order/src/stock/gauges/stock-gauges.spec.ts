import { expect, it } from '@jest/globals';
import { unexplained } from './stock-gauges.js';

it.each([
  ['equal', 5, 5, 5, 0],
  ['units are on their way to Redis', 7, 5, 7, 2],
  ['Redis offers too much', 5, 8, 5, -3],
  ['orders expired between the readings, and Redis has got a part of the units', 10, 14, 18, 0],
  ['orders expired, and Redis has not got the units', 10, 9, 18, 1],
  ['orders were placed between the readings', 18, 12, 10, 0],
  ['orders expired, and Redis still offers more than all of them', 10, 20, 18, -2],
])('free units in Postgres, Redis and Postgres again: %s', (_case, before, redis, after, difference) => {
  expect(unexplained(before, redis, after)).toBe(difference);
});
