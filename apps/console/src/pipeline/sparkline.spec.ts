import { expect, it } from '@jest/globals';
import { unknownHealth, type Health } from '../health/health.js';
import { sparklineOf, withSample, type Sample } from './sparkline.js';

const verdict = (second: number, perSecond: number | null): Health =>
  ({ at: new Date(1e12 + second * 1_000).toISOString(), stages: [{ name: 'order', perSecond }] }) as Health;
const samplesOf = (...verdicts: Health[]) => verdicts.reduce<readonly Sample[]>(withSample, []);
const lineOf = (...verdicts: Health[]): string => sparklineOf(samplesOf(...verdicts), 'order').line;

it('draws the newest rate on the right, and the highest at the top', () => {
  expect(lineOf(verdict(0, 0), verdict(6, 40), verdict(12, 20))).toBe('M80,30 90,0 100,15');
});

it('leaves a gap where the rate was unknown or no verdict came', () => {
  expect(lineOf(verdict(0, 9), verdict(6, null), verdict(12, 9))).toBe('M80,0M100,0');
  expect(lineOf(verdict(0, 9), unknownHealth, verdict(30, 9))).toBe('M50,0M100,0');
});

it('keeps five minutes, and ignores a verdict that is not newer', () => {
  expect(samplesOf(verdict(0, 1), verdict(200, 2), verdict(301, 3), verdict(300, 4)).map(({ rates }) => rates)).toEqual(
    [{ order: 2 }, { order: 3 }],
  );
});
