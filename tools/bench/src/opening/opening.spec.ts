import { afterEach, describe, expect, it, jest } from '@jest/globals';

import { ResponseTimes } from './response-times.js';
import { nextCrowd, type Step } from './search.js';
import { SeenLine } from './seen-line.js';

describe('the search for the largest crowd', () => {
  /** The crowds that are tried on a platform that holds so many visitors. */
  function tried(capacity: number): number[] {
    const steps: Step[] = [];
    for (let next: number | null = 4_000; next !== null; next = nextCrowd(steps, { least: 1_000, most: 19_000 }))
      steps.push({ visitors: next, isHeld: next <= capacity, load: { arrival: next / capacity / 2 } });
    return steps.map(({ visitors }) => visitors);
  }

  it.each([
    ['grows by the CPU time that is left, then halves the range', 6_000, [4_000, 10_800, 6_600, 5_100, 5_800, 6_200]],
    ['ends at the limit of the machine', 50_000, [4_000, 12_000, 19_000]],
    ['ends at the smallest crowd', 500, [4_000, 2_000, 1_000]],
  ])('%s', (_name, capacity, crowds) => {
    expect(tried(capacity)).toEqual(crowds);
  });
});

describe('the response times of a crowd', () => {
  it.each([
    [200, '', 999, 0],
    [304, '', 1, 0],
    [409, '{"code":"SOLD_OUT"}', 1, 0],
    [429, '{"counter":7}', 1, 0],
    [200, '', 1_000, 1],
    [429, '{"code":"RATE_LIMITED"}', 1, 1],
    [503, '', 1, 1],
    [404, '', 1, 1],
    [0, '', 1, 1],
  ])('status %d %s after %d ms makes %d slow', (status, text, ms, slow) => {
    const times = new ResponseTimes();
    const request = { method: 'GET', path: '/', headers: {} };
    times.sent(request);
    times.received(request, status, text, ms);
    expect([times.requests, times.slow]).toEqual([1, slow]);
  });
});

describe('the attempts of a crowd, for one unit', () => {
  afterEach(() => void jest.restoreAllMocks());

  /** All are called at 0 ms. Each visitor, from number 1 on, has the times of its request and response, and the status. */
  function seen(...visitors: (readonly [sentAtMs: number, answeredAtMs: number, status: number] | 'gone')[]) {
    const now = jest.spyOn(performance, 'now').mockReturnValue(0);
    const times = new ResponseTimes();
    const line = new SeenLine(times, 1);
    for (const [nth, attempt] of visitors.entries()) {
      const observer = line.observer(() => nth + 1);
      observer.received({ method: 'GET', path: '/line', headers: {} }, 200, '{"counter":9}', 1);
      if (attempt === 'gone') continue;
      const [sentAtMs, answeredAtMs, status] = attempt;
      const request = { method: 'POST', path: '/reservations', headers: {} };
      now.mockReturnValue(sentAtMs);
      observer.sent(request);
      observer.received(request, status, '"SOLD_OUT"', answeredAtMs - sentAtMs);
    }
    return { ...line.end(), slow: times.slow };
  }

  it('are not slow while they wait for a lower number', () => {
    expect(seen([2_000, 2_010, 202], [0, 2_999, 409])).toMatchObject({ slow: 0, waited: 1, overtaken: 0 });
    expect(seen('gone', [0, 3_999, 202])).toMatchObject({ slow: 0, waited: 1, overtaken: 0, late: 1 });
  });

  it('are slow a second after the lower number has asked or let its time pass, and if no number is lower', () => {
    expect(seen([2_000, 2_010, 202], [0, 3_000, 409]).slow).toBe(1);
    expect(seen('gone', [0, 4_000, 202]).slow).toBe(1);
    expect(seen([0, 1_000, 202]).slow).toBe(1);
  });

  it('show a visitor who was overtaken', () => {
    expect(seen([2_000, 2_010, 409], [0, 10, 202]).overtaken).toBe(1);
  });
});
