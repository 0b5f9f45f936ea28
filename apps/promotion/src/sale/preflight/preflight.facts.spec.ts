import { beforeEach, describe, expect, it } from '@jest/globals';
import { PreflightFacts } from './preflight.facts.js';

describe('the check of the broker', () => {
  let facts: PreflightFacts;
  let checks: number;
  let nowMs: number;
  let answer: () => Promise<string[]>;
  beforeEach(() => {
    [checks, nowMs, answer] = [0, 0, () => Promise.resolve([])];
    const topologyFaults = (): Promise<string[]> => {
      checks++;
      return answer();
    };
    facts = new PreflightFacts(null as never, { topologyFaults } as never, null as never, null as never);
    facts.now = () => nowMs;
  });

  it('is made once for all sales that are armed within five minutes', async () => {
    expect(await Promise.all([facts.brokerFaults('before'), facts.brokerFaults('before')])).toEqual([[], []]);
    nowMs = 299_000;
    expect([await facts.brokerFaults('before'), checks]).toEqual([[], 1]);
    nowMs = 300_000;
    await facts.brokerFaults('loaded');
    expect(checks).toBe(1);
    await facts.brokerFaults('before');
    expect(checks).toBe(2);
  });

  it('is always made for a person, and for each arming after a fault', async () => {
    await facts.brokerFaults('before');
    answer = () => Promise.resolve(['a classic queue']);
    for (const use of ['person', 'before'] as const) expect(await facts.brokerFaults(use)).toEqual(['a classic queue']);
    answer = () => Promise.reject(new Error('no link'));
    expect([await facts.brokerFaults('before'), checks]).toEqual([null, 4]);
  });
});
