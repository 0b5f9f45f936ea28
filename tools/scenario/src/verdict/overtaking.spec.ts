import { expect, it } from '@jest/globals';

import { passedBuyers } from './overtaking.js';

const looks = [
  { atMs: 0, counter: 2 },
  { atMs: 1_000, counter: 5 },
];
const winner = { number: 9, itemId: 'M', askedAtMs: 0, hasUnit: true };

it.each([
  ['asks three seconds after the call', { askedAtMs: 4_000 }, 1, 0],
  ['asks later', { askedAtMs: 4_001 }, 0, 1],
  ['never asks', { askedAtMs: Infinity }, 0, 1],
  ['is never called', { number: 6, askedAtMs: Infinity }, 1, 0],
  ['has a unit', { hasUnit: true }, 0, 0],
  ['wants another item', { itemId: 'L' }, 0, 0],
  ["has the winner's number", { number: 9 }, 0, 0],
  ['has no number', { number: Infinity }, 0, 0],
])('beside a winner with number 9, a buyer who %s', (_name, changes, overtaken, late) => {
  const buyer = { number: 3, itemId: 'M', askedAtMs: 1_000, hasUnit: false, ...changes };
  const passed = passedBuyers([buyer, winner], looks);
  expect([passed.overtaken.length, passed.late.length]).toEqual([overtaken, late]);
});
