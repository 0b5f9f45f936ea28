import { beforeEach, describe, expect, it } from '@jest/globals';
import { PreflightFacts } from './preflight-facts.js';

describe('the check of the broker', () => {
  let facts: PreflightFacts;
  let checks: number;
  let nowMs: number;
  let respond: () => Promise<string[]>;
  beforeEach(() => {
    checks = 0;
    nowMs = 0;
    respond = () => Promise.resolve([]);
    const topologyErrors = (): Promise<string[]> => {
      checks++;
      return respond();
    };
    facts = new PreflightFacts(null as never, { topologyErrors } as never, null as never, null as never);
    facts.now = () => nowMs;
  });

  it('is made once for all sales that are armed within five minutes', async () => {
    expect(await Promise.all([facts.brokerErrors('before'), facts.brokerErrors('before')])).toEqual([[], []]);
    nowMs = 299_000;
    expect([await facts.brokerErrors('before'), checks]).toEqual([[], 1]);
    nowMs = 300_000;
    await facts.brokerErrors('loaded');
    expect(checks).toBe(1);
    await facts.brokerErrors('before');
    expect(checks).toBe(2);
  });

  it('is always made for a person, and for each arming after an error', async () => {
    await facts.brokerErrors('before');
    respond = () => Promise.resolve(['a classic queue']);
    for (const use of ['person', 'before'] as const) expect(await facts.brokerErrors(use)).toEqual(['a classic queue']);
    respond = () => Promise.reject(new Error('no link'));
    expect([await facts.brokerErrors('before'), checks]).toEqual([null, 4]);
  });
});
