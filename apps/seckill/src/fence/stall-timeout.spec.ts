import { describe, expect, it } from '@jest/globals';
import { StallTimeout } from './stall-timeout.js';

describe('a stall time-out', () => {
  it('does not end while less and less is left', () => {
    const timeout = new StallTimeout(25, 120, 0);
    for (const [nowMs, left] of [
      [0, 600],
      [20, 400],
      [40, 200],
      [60, 1],
    ] as const) {
      expect(timeout.isOver(nowMs)).toBe(false);
      timeout.progress(left, nowMs);
    }
    expect(timeout.isOver(85)).toBe(false);
    expect(timeout.isOver(86)).toBe(true);
  });

  it('ends if the remaining number does not decrease, or is never reported', () => {
    const timeout = new StallTimeout(25, 120, 0);
    timeout.progress(3, 5);
    for (const nowMs of [10, 20, 30]) timeout.progress(nowMs === 20 ? 5 : 3, nowMs);
    expect(timeout.isOver(30)).toBe(false);
    expect(timeout.isOver(31)).toBe(true);
    expect(new StallTimeout(25, 120, 0).isOver(26)).toBe(true);
  });

  it('ends at the total limit in spite of progress', () => {
    const timeout = new StallTimeout(25, 120, 0);
    for (let nowMs = 0; nowMs <= 120; nowMs++) timeout.progress(1_000 - nowMs, nowMs);
    expect(timeout.isOver(121)).toBe(true);
  });
});
