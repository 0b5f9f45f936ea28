import { describe, expect, it } from '@jest/globals';

import { ratioOf, rotated, spreadOf } from './statistics.js';

describe('the summary of several rounds', () => {
  it('is the median, with the least and the greatest value', () => {
    expect(spreadOf([30, 1, 2])).toEqual({ median: 2, least: 1, most: 30 });
    expect(spreadOf([4, 1, 2, 30])).toEqual({ median: 3, least: 1, most: 30 });
    expect(() => spreadOf([])).toThrow(RangeError);
  });
});

describe('the ratio over several rounds', () => {
  it('divides the sums, so that work counts whichever round it falls into', () => {
    expect(
      ratioOf([
        [20, 10],
        [10, 20],
        [10, 10],
      ]).value,
    ).toBe(1);
    expect(
      ratioOf([
        [10, 10],
        [10, 10],
        [40, 10],
      ]).value,
    ).toBe(2);
    expect(() => ratioOf([])).toThrow(RangeError);
  });

  it("has Student's confidence interval, to which noise that hits both sides adds nothing", () => {
    // The standard deviation is 0.1, so the margin is 4.303 × 0.1 ÷ √3.
    expect(
      ratioOf([
        [9, 10],
        [10, 10],
        [11, 10],
      ]).margin,
    ).toBeCloseTo(0.2484, 4);
    // Twenty rounds: 2.093 × 0.1026 ÷ √20.
    expect(ratioOf(Array.from({ length: 20 }, (_, nth) => [nth % 2 ? 9 : 11, 10])).margin).toBeCloseTo(0.048, 3);
    expect(
      ratioOf([
        [20, 10],
        [60, 30],
      ]),
    ).toEqual({ value: 2, margin: 0 });
    expect(ratioOf([[20, 10]])).toEqual({ value: 2, margin: null });
  });
});

describe('the order of a round', () => {
  it('starts with another subject each time, and includes all', () => {
    expect([0, 1, 2, 3].map((round) => rotated(['a', 'b', 'c'], round).join(''))).toEqual(['abc', 'bca', 'cab', 'abc']);
    expect(rotated([], 3)).toEqual([]);
  });
});
