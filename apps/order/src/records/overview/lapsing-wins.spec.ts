import { expect, it } from '@jest/globals';
import { shorterWindowSeconds, type LapseFacts } from './lapsing-wins.js';

const hour = 3_600;
const facts: LapseFacts = {
  expired: 24,
  paid: 6,
  unsoldUnits: 24,
  waiting: 146,
  secondsLeft: 48 * hour,
  windowSeconds: 12 * hour,
  checkoutSeconds: 600,
  wasShortened: false,
};

it.each<[string, Partial<LapseFacts>, number | null]>([
  ['nobody has paid yet', { paid: 0 }, 900],
  ['only a few are waiting', { waiting: 2 }, 6 * hour],
  ['no time is left', { secondsLeft: -hour }, 900],
  ['the checkout window is longer than the fitting one', { checkoutSeconds: 2 * hour }, 2 * hour],
  ['it is no longer than the checkout window', { checkoutSeconds: 12 * hour }, null],
  ['it was shortened too little', { wasShortened: true, windowSeconds: 6 * hour }, hour],
  ['it was shortened as far as makes sense', { wasShortened: true, windowSeconds: 900, secondsLeft: hour }, null],
])('the suggested window if %s', (_, more, seconds) => {
  expect(shorterWindowSeconds({ ...facts, ...more })).toBe(seconds);
});
