import { expect, it } from '@jest/globals';

import { SeenOutages, type Outage } from './seen-outages.js';

type Request = [sentAtMs: number, answeredAtMs: number, status: number, path?: string];

function outagesIn(...requests: Request[]): Outage[] {
  const outages = new SeenOutages();
  for (const [sentAtMs, nowMs, status, path = '/v1/sales/S/queue-entry'] of requests)
    outages.record({ method: 'GET', path }, { kind: 'answered', sentAtMs, status, body: {}, replayed: false }, nowMs);
  return outages.all;
}

it('an outage lasts from the first failed request until one reaches the order service again', () => {
  expect(outagesIn([1_000, 2_000, 503], [5_000, 5_010, 200, '/v1/time'], [10_000, 10_010, 200])).toEqual([
    { fromMs: 1_000, untilMs: 10_010 },
  ]);
});

it("the refusal of an entry in a first-come sale doesn't end an outage", () => {
  expect(outagesIn([1_000, 2_000, 503], [5_000, 5_010, 405], [10_000, 10_010, 200])).toHaveLength(1);
});

it('there is no outage while nobody is trying, or while other buyers get through', () => {
  expect(outagesIn([0, 10, 200], [60_000, 60_010, 200])).toEqual([]);
  expect(outagesIn([5_000, 5_010, 200], [1_000, 9_000, 503], [10_000, 10_010, 200])).toEqual([]);
});
