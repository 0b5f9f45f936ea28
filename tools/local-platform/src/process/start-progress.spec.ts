import { describe, expect, it } from '@jest/globals';

import { StartProgress, type StartSample } from './start-progress.js';

/** Looks once a second at a start whose limit is 10 s, for five minutes. @returns the second in which it is given up, and why */
function verdictOn(sampleAt: (second: number) => Partial<StartSample>): [number, string] | null {
  const idle = { atMs: 0, cpuMs: 0, isRunnable: false, log: '' };
  const progress = new StartProgress(10_000, idle);
  for (let second = 1; second <= 300; second++) {
    const reason = progress.evaluate({ ...idle, atMs: second * 1000, ...sampleAt(second) });
    if (reason !== null) return [second, reason];
  }
  return null;
}

describe('a start', () => {
  it.each<[string, (second: number) => Partial<StartSample>]>([
    ['waits for a CPU', () => ({ isRunnable: true })],
    ['works', (second) => ({ cpuMs: second * 300 })],
    ['logs new steps', (second) => ({ log: `step ${'i'.repeat(second / 9)}` })],
  ])('goes on beyond its limit while the server %s', (_, sampleAt) => {
    expect(verdictOn(sampleAt)).toBeNull();
  });

  it('fails if the server only repeats an attempt', () => {
    const repeating = (second: number) => ({ cpuMs: second * 30, log: `attempt ${second} failed` });
    expect(verdictOn(repeating)).toEqual([12, 'made no progress for 10 s']);
  });

  it('fails if the server is stuck in a loop', () => {
    expect(verdictOn((second) => ({ cpuMs: second * 1000, isRunnable: true }))).toEqual([
      101,
      'used 101 s of CPU time',
    ]);
  });
});
