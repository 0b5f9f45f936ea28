import { expect, it } from '@jest/globals';
import { fitToMachine } from './pace.js';
import { planOf } from './plan.js';

// 1,000 attempts in each of ten seconds: with their payments, the work of 5,000 orders per second.
const presses = Array.from({ length: 10_000 }, (_, nth) => ({ atMs: nth, key: `key-${nth}`, buyer: 'ann', items: [] }));
const plan = { ...planOf([]), presses };

it.each([
  [
    3_750,
    2,
    20,
    'this machine: 3,800 orders per second; playing at up to 500 attempts per second for 20 s, which is 67 %',
  ],
  [3_750, 1, 40, 'playing at up to 250 attempts per second for 40 s, which is 33 %'],
  [50_000, 2, 10, 'playing at up to 1,000 attempts per second for 10 s, which is 10 %'],
  [0, 2, 120, 'for 120 s'],
])(
  'a machine with %d orders a second on %d cores plays the same attempts in %d s',
  (ordersPerSecond, cores, seconds, sentence) => {
    const fitted = fitToMachine(plan, ordersPerSecond, cores);
    expect(fitted.sentence).toContain(sentence);
    expect(fitted.plan.presses.at(-1)!.atMs / 1_000).toBeCloseTo(seconds, 1);
    expect(fitted.plan.presses.map(({ key }) => key)).toEqual(presses.map(({ key }) => key));
  },
);
