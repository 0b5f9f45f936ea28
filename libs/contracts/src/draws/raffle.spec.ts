import { hash } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { raffleDigest, raffleNumbers } from './raffle.js';
import { drawKey, drawSeed, pseudonymOf } from './queue-draw.js';

describe('the chance in a raffle', () => {
  const draws = 2_000;
  /** In the order of their entries, with names that are alike, short, long, and at both ends of the alphabet. */
  const accounts = ['zoe', '0', 'ann1', 'ann2', 'ann3', 'Ann1', '~~~', 'a'.repeat(128), 'aaa@a.example', 'auth0|5f7C'];
  const fixed = (text: string): string => hash('sha256', text, 'hex');

  /** The number of each account in one draw. */
  function drawn(secret: string, randomness: string): number[] {
    const pseudonyms = accounts.map((account) => pseudonymOf(secret, account));
    const digest = raffleDigest(pseudonyms.toSorted().map((pseudonym) => ({ pseudonym, itemId: 'sale-1' })));
    const numbers = raffleNumbers(drawKey(drawSeed(secret), { digest, beacon: { randomness } }), pseudonyms);
    return pseudonyms.map((pseudonym) => numbers.get(pseudonym)!);
  }

  it.each<[string, (draw: number) => number[]]>([
    ['in many sales', (draw) => drawn(fixed(`sale ${draw}`), fixed('round'))],
    ['with many rounds of the beacon', (draw) => drawn(fixed('sale'), fixed(`round ${draw}`))],
  ])('depends neither on the time of entry nor on the name: %s', (_, numbersOf) => {
    const counts = accounts.map(() => accounts.map(() => 0));
    for (let draw = 0; draw < draws; draw++)
      for (const [entrant, number] of numbersOf(draw).entries()) counts[entrant]![number - 1]! += 1;
    const expected = draws / accounts.length;
    const pearson = counts.flat().reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
    // For n ranks, (n - 1) / n of this sum follows chi-squared with (n - 1)² = 81 degrees of freedom: 1 fair run in 1,000 is above 126.
    expect(pearson * 0.9).toBeLessThan(126);
  });
});
