import { describe, expect, it } from '@jest/globals';

import { ResponseTimes } from './response-times.js';
import { nextCrowd, type Step } from './search.js';
import { SeenLine } from './seen-line.js';

const reservation = { method: 'POST', path: '/reservations', headers: {} };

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

  it.each([
    [3_999, 3_000, 0],
    [4_000, 3_000, 1],
    [9_000, 9_000, 1],
  ])('a reservation after %d ms, of which it was held for %d ms, makes %d slow', (ms, heldMs, slow) => {
    const times = new ResponseTimes();
    times.received(reservation, 202, '', ms, heldMs);
    expect([times.held, times.slow]).toEqual([1, slow]);
  });
});

it('the line that a crowd sees shows who was overtaken, and who was late', () => {
  const line = new SeenLine();
  for (const [at, status] of [409, null, 202, 409].entries()) {
    const observer = line.observer(() => at + 1, 'item', new ResponseTimes());
    observer.received({ method: 'GET', path: '/line', headers: {} }, 200, '{"counter":9}', 1);
    if (status === null) continue;
    observer.sent(reservation);
    observer.received(reservation, status, '', 1);
  }
  expect(line.passed).toEqual({ overtaken: 1, late: 1 });
});

it('an entry is overtaken only if it still waits after a worse rank has won', () => {
  const line = new SeenLine();
  const read = (rank: number, state: string): void =>
    line
      .observer(() => null, 'item', new ResponseTimes())
      .received({ method: 'GET', path: '/queue-entry', headers: {} }, 200, JSON.stringify({ rank, state }), 0);
  read(1, 'WAITING');
  read(3, 'ORDERED');
  read(2, 'WAITING');
  read(4, 'WAITING');
  expect(line.passed).toEqual({ overtaken: 1, late: 0 });
});
