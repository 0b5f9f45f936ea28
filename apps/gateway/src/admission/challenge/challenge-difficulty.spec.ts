import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { switchValues } from '@floodgate/contracts';
import { ChallengeDifficulty, triesUnder } from './challenge-difficulty.js';

const values = switchValues(true);
const measured = () => new ChallengeDifficulty({ values } as never);
const calm = { solvedPerSecond: 0, requestedByAccount: 1 };

describe('the difficulty of a puzzle', () => {
  it.each([
    [calm, 1_000],
    [{ ...calm, solvedPerSecond: 50 }, 1_000],
    [{ ...calm, solvedPerSecond: 200 }, 4_000],
    [{ ...calm, solvedPerSecond: 1e9 }, 32_000],
    [{ ...calm, requestedByAccount: 3 }, 1_000],
    [{ ...calm, requestedByAccount: 4 }, 2_000],
    [{ ...calm, requestedByAccount: 8 }, 32_000],
    [{ ...calm, requestedByAccount: 1e9 }, 32_000],
    [{ solvedPerSecond: 100, requestedByAccount: 5 }, 8_000],
  ])('under %j is %i tries', (pressure, tries) => expect(triesUnder(pressure, values)).toBe(tries));

  it('never decreases while the pressure rises, and stays within its limits', async () => {
    const pressure = fc.record({
      solvedPerSecond: fc.float({ min: 0, max: 1e6, noNaN: true }),
      requestedByAccount: fc.nat(1e6),
    });
    await fc.assert(
      fc.property(pressure, pressure, (a, b) => {
        const more = {
          solvedPerSecond: Math.max(a.solvedPerSecond, b.solvedPerSecond),
          requestedByAccount: Math.max(a.requestedByAccount, b.requestedByAccount),
        };
        expect(triesUnder(more, values)).toBeGreaterThanOrEqual(triesUnder(a, values));
        expect(triesUnder(a, values)).toBeGreaterThanOrEqual(values['challenge.tries-easiest']);
        expect(triesUnder(a, values)).toBeLessThanOrEqual(values['challenge.tries-hardest']);
      }),
      { seed: 1 },
    );
  });
});

describe('the pressure', () => {
  it('rises with solved puzzles, not with requested ones, and falls to zero without solutions', () => {
    const difficulty = measured();
    for (let n = 0; n < 5_000; n++) difficulty.request(`bot-${n}`, n);
    expect(difficulty.request('buyer-1', 5_000)).toBe(1_000);
    for (let n = 0; n < 2_000; n++) difficulty.solved(5_000);
    expect(difficulty.request('buyer-2', 5_000)).toBe(4_000);
    // A new window: the previous one still counts, with decreasing weight.
    expect(difficulty.request('buyer-3', 15_000)).toBe(4_000);
    expect(difficulty.request('buyer-4', 20_000)).toBe(2_000);
    expect(difficulty.request('buyer-5', 60_000)).toBe(1_000);
  });

  it('of one account does not affect others, and ends after a while', () => {
    const difficulty = measured();
    expect(Array.from({ length: 6 }, () => difficulty.request('bot', 0))).toEqual([
      1_000, 1_000, 1_000, 2_000, 4_000, 8_000,
    ]);
    expect([difficulty.request('buyer', 0), difficulty.request('bot', 180_000)]).toEqual([1_000, 1_000]);
  });
});
