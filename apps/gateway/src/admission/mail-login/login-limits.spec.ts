import { describe, expect, it } from '@jest/globals';
import { switchValues } from '@floodgate/contracts';
import type { Switches } from '../../switches/switches.js';
import { LoginLimits } from './login-limits.js';

/** One address requests 2,000 codes in ten minutes. @returns the factor of its hardest puzzle */
function hardestPuzzle(isUsed: (buyer: number) => boolean): number {
  const limits = new LoginLimits({ values: switchValues(true) } as Switches);
  let hardest = 1;
  for (let buyer = 0; buyer < 2_000; buyer++) {
    limits.now = () => buyer * 300;
    if (limits.needsPuzzle('carrier')) hardest = Math.max(hardest, limits.puzzleFactor('carrier'));
    limits.codeWasSent('carrier');
    // A buyer enters the code half a minute later.
    const earlier = buyer - 100;
    if (earlier >= 0 && isUsed(earlier)) limits.hasLoggedIn('carrier');
  }
  expect(limits.puzzleFactor('elsewhere')).toBe(1);
  return hardest;
}

describe('the puzzles of an address with 2,000 requests in ten minutes', () => {
  it('stay easy for a crowd, of which nine in ten log in', () => {
    expect(hardestPuzzle((buyer) => buyer % 10 > 0)).toBeLessThan(3);
  });

  it('become the hardest for a client that mails strangers', () => {
    const values = switchValues(true);
    const hardest = values['challenge.tries-hardest'] / values['challenge.tries-easiest'];
    expect(hardestPuzzle(() => false)).toBeGreaterThan(hardest);
  });
});
