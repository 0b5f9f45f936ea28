import { describe, expect, it } from '@jest/globals';

import {
  attempt,
  cleanSale,
  responseOf,
  addResponses,
  accepted,
  type SaleRecords,
} from '@floodgate/scenario/support/fake-sale.js';
import { evaluateChaos, type RunFacts } from './chaos-verdict.js';
import { Operations } from './operations.js';

function facts(change: (sale: SaleRecords) => unknown = () => undefined, more: Partial<RunFacts> = {}): RunFacts {
  const sale = cleanSale();
  change(sale);
  const { counts } = new Operations();
  counts.reserve.ok = 3;
  return {
    sales: [{ name: 'main', history: sale, records: { orders: sale.orders, audit: sale.audit } }],
    counts,
    expectedOperations: ['reserve'],
    hits: new Map([['place.after-commit', 1]]),
    neverSoldAgain: [],
    doubts: [],
    strangeLetters: 0,
    missingLetters: 0,
    ...more,
  };
}

describe('a run', () => {
  it('is valid if its records agree and every expected operation and crash happened', () => {
    expect(evaluateChaos(facts())).toEqual({
      verdict: 'valid',
      classes: { lost: 0, unexpected: 0, duplicated: 0, takenBack: 0, passed: 0, lostToOutage: 0, wrong: 0 },
      recovered: 1,
      findings: [],
    });
  });

  it.each<[string, RunFacts]>([
    [
      'a lost order',
      facts((w) => {
        w.orders = w.orders.filter((one) => one.id !== 'S.r2');
      }),
    ],
    [
      "a difference between a shop's books and ours",
      facts(undefined, { sales: [{ ...facts().sales[0]!, bookDifferences: ['shop-1 has 2 orders'] }] }),
    ],
    ['a key with two reservations', facts((w) => addResponses(w, 'k1', accepted('S.r9', 1)))],
    [
      'a broken audit',
      facts((w) => {
        w.audit.verdict = 'broken';
      }),
    ],
    [
      'a difference between Redis and Postgres when no messages are under way',
      facts((w) => {
        w.audit.redisEqualsPostgres = false;
      }),
    ],
    ['a fault after which nothing was sold', facts(() => undefined, { neverSoldAgain: ['redis-kill'] })],
    ['a dead letter that the run did not cause', facts(() => undefined, { strangeLetters: 1 })],
    ['an unreadable message that did not become a dead letter', facts(() => undefined, { missingLetters: 1 })],
  ])('is invalid with %s', (_, one) => {
    expect(evaluateChaos(one)).toMatchObject({ verdict: 'invalid', findings: [expect.any(String)] });
  });

  it.each<[string, RunFacts]>([
    ['a crash point at which no process died', facts(() => undefined, { hits: new Map([['place.after-commit', 0]]) })],
    ['an operation that was never done', facts(() => undefined, { expectedOperations: ['reserve', 'cancel'] })],
    ['a fault that could not be caused', facts(() => undefined, { doubts: ['broker-kill could not be caused'] })],
    [
      'a key without a lasting answer',
      facts((w) => attempt(w, 'k4', 'dan', [['S-2', 1]], [responseOf('LOST', { reached: 'maybe' })])),
    ],
    [
      'messages under way',
      facts((w) => {
        w.audit.settling = 1;
        w.audit.verdict = 'unknown';
      }),
    ],
  ])('is unknown with %s', (_, one) => {
    expect(evaluateChaos(one)).toMatchObject({ verdict: 'unknown', findings: [expect.stringContaining('unknown: ')] });
  });

  it('is unknown if its records could not be read', () => {
    const run = facts();
    expect(
      evaluateChaos({ ...run, sales: [{ ...run.sales[0]!, records: { orders: null, audit: null } }] }).verdict,
    ).toBe('unknown');
  });

  it('is invalid if both faults and unknowns are found', () => {
    expect(
      evaluateChaos(facts((w) => addResponses(w, 'k1', accepted('S.r9', 1)), { doubts: ['something'] })).verdict,
    ).toBe('invalid');
  });
});
