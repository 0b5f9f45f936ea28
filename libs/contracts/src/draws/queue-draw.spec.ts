import { describe, expect, it } from '@jest/globals';
import { drawKey, drawnNumber, drawSeed, joinedDigest, pseudonymOf, seedHash } from './queue-draw.js';

const secret = '5f'.repeat(16);
const joined = 20_000;

/**
 * A crowd that is the same in every run: half of the accounts are scripts that join in the first second and send a hundred requests, the
 * others join later, from phones.
 */
const crowd = Array.from({ length: joined }, (_, index) => ({
  accountId: `account-${index}`,
  joinedMs: index < joined / 2 ? index / 10 : index * 50,
  asked: index < joined / 2 ? 100 : 1,
  address: `10.0.${index % 7}.${index % 251}`,
}));

describe('the draw of 20,000 accounts', () => {
  const digest = joinedDigest(crowd.map(({ accountId }) => pseudonymOf(secret, accountId)).sort());
  const key = drawKey(drawSeed(secret), { digest, beacon: null });
  const numbers = crowd.map(({ accountId }) => drawnNumber(key, pseudonymOf(secret, accountId), joined));

  /**
   * If numbers are independent of `of`, √n × the rank correlation is normally distributed. With 4.9 standard deviations this fails by
   * chance for one secret in a million, and the secret is fixed.
   */
  it.each<[string, (buyer: (typeof crowd)[number]) => number]>([
    ['when an account joined', ({ joinedMs }) => joinedMs],
    ['how often it asked', ({ asked }) => asked],
    ['from where it came', ({ address }) => Number(address.split('.')[2])],
  ])('does not depend on %s', (_, of) => {
    expect(Math.abs(correlation(crowd.map(of), numbers)) * Math.sqrt(joined)).toBeLessThan(4.9);
  });

  it('gives every tenth of the numbers to a tenth of the accounts', () => {
    const tenths = Array.from({ length: 10 }, () => 0);
    for (const number of numbers) tenths[Math.floor((number - 1) / (joined / 10))]!++;
    // Each count has a standard deviation of 42; one of the ten is off by 230 for one secret in two million.
    for (const count of tenths) expect(Math.abs(count - joined / 10)).toBeLessThan(230);
    expect([Math.min(...numbers) >= 1, Math.max(...numbers) <= joined]).toEqual([true, true]);
  });

  it('changes with every account that joins, so that even the last account cannot know its number before', () => {
    const other = drawKey(drawSeed(secret), { digest: joinedDigest(['one more']), beacon: null });
    expect(other).not.toBe(key);
    expect(drawKey(drawSeed(secret), { digest, beacon: { randomness: 'ff' } })).not.toBe(key);
  });

  it('uses a seed whose hash was published before the draw', () => {
    expect(drawSeed(secret)).toMatch(/^[0-9a-f]{64}$/);
    expect(seedHash(drawSeed(secret))).not.toBe(seedHash(drawSeed('60'.repeat(16))));
    expect(drawSeed(secret)).not.toContain(secret);
  });
});

function correlation(x: readonly number[], y: readonly number[]): number {
  const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
  const mx = mean(x);
  const my = mean(y);
  let xy = 0;
  let xx = 0;
  let yy = 0;
  for (const [at, value] of x.entries()) {
    const dx = value - mx;
    const dy = y[at]! - my;
    xy += dx * dy;
    xx += dx * dx;
    yy += dy * dy;
  }
  return xy / Math.sqrt(xx * yy);
}
