import { expect, it } from '@jest/globals';
import { backOffDelay } from './back-off.js';

it.each([
  [1, 1],
  [2, 2],
  [4, 8],
  [9, 30],
  [5_000, 30],
])('after %d failed attempts, an item waits for %d seconds', (attempts, seconds) => {
  expect(backOffDelay(attempts, 1, 30)).toBe(seconds);
});
