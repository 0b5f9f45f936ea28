import { describe, expect, it } from '@jest/globals';

import {
  attempt,
  cleanSale,
  order,
  responseOf,
  addResponses,
  setItem,
  setOrder,
  accepted,
  type SaleRecords,
} from '../support/fake-sale.js';
import { countViolations, findViolations } from './check.js';
import { rules } from './check-rules.js';
import { outcomeOf, type Exchange } from '../buyers/history.js';
import { violations } from '../support/violations.js';
import { evaluate } from './verdict.js';

describe('the checker', () => {
  it('finds nothing in a clean sale', () => {
    const sale = cleanSale();
    expect(findViolations(sale)).toEqual([]);
    expect(evaluate(sale, sale)).toEqual({
      verdict: 'clean',
      counts: { oversold: 0, lost: 0, duplicated: 0, unexplained: 0 },
      findings: [],
    });
  });

  it.each(violations)('finds $name, once', ({ apply, found }) => {
    const sale = cleanSale();
    apply(sale);
    expect(countViolations(findViolations(sale), sale.audit)).toEqual({
      oversold: 0,
      lost: 0,
      duplicated: 0,
      unexplained: 0,
      ...found,
    });
    expect(evaluate(sale, sale).verdict).toBe('broken');
  });

  it('is tested with a violation of every rule', () => {
    const unseen = rules.filter(
      (rule) =>
        !violations.some(({ apply }) => {
          const sale = cleanSale();
          apply(sale);
          return [...rule(sale)].length > 0;
        }),
    );
    expect(unseen.map((rule) => rule.name)).toEqual([]);
  });
});

describe('the checker accepts', () => {
  it('the order of a person who bought in the browser, only if the run allowed this', () => {
    const sale = cleanSale();
    sale.orders.push(order('S.r4', [{ itemId: 'S-2', quantity: 1 }], 'RELEASED', 'payment-timeout'));
    expect(findViolations({ ...sale, visitors: true })).toEqual([]);
    expect(findViolations(sale)).toMatchObject([{ kind: 'unexplained', subject: 'S.r4' }]);
  });

  it('an order of an attempt without a response, with the verdict unknown', () => {
    const sale = cleanSale();
    attempt(sale, 'k4', 'dan', [['S-2', 1]], [responseOf('OUTCOME_UNKNOWN', { rid: 'S.r4' })]);
    attempt(sale, 'k5', 'eve', [['S-2', 1]], [responseOf('LOST', { reached: 'maybe' })]);
    sale.orders.push(
      order('S.r4', [{ itemId: 'S-2', quantity: 1 }], 'RELEASED', 'payment-timeout'),
      order('S.r5', [{ itemId: 'S-2', quantity: 1 }], 'RELEASED', 'payment-timeout'),
    );
    expect(findViolations(sale)).toEqual([]);
    expect(evaluate(sale, sale)).toMatchObject({
      verdict: 'unknown',
      findings: ['unknown: 2 keys never got a final response'],
    });
  });

  it('a repeated request after a 202 that the platform could not answer', () => {
    const sale = cleanSale();
    addResponses(sale, 'k1', responseOf('UNAVAILABLE'), responseOf('LOST', { reached: 'maybe' }), accepted('S.r1', 1));
    expect(evaluate(sale, sale).verdict).toBe('clean');
  });

  it('a refusal after a 202 if the request had no entry token, and only then', () => {
    const sale = cleanSale();
    addResponses(sale, 'k1', responseOf('ENTRY_TOKEN_INVALID', { tokenless: true }));
    expect(findViolations(sale)).toEqual([]);
    addResponses(sale, 'k1', responseOf('ENTRY_TOKEN_INVALID'));
    expect(countViolations(findViolations(sale), sale.audit)).toMatchObject({ lost: 1 });
  });

  it('a refusal of a request that was sent before the 202 of the same key', () => {
    const sale = cleanSale();
    const first = accepted('S.r1', 1);
    sale.attempts.get('k1')!.exchanges = [
      { ...responseOf('SOLD_OUT', { itemId: 'S-1', remaining: 0 }), sentAtMs: first.sentAtMs },
      first,
    ];
    expect(findViolations(sale)).toEqual([]);
  });
});

describe('the checker accepts in a waiting line', () => {
  it('people in the draw who joined in the browser, only if the run allowed this', () => {
    const sale = cleanSale();
    sale.line.entries.delete('cid');
    expect(findViolations({ ...sale, visitors: true })).toEqual([]);
    expect(findViolations(sale)).toMatchObject([{ kind: 'unexplained', subject: 'draw' }]);
  });

  it.each([
    ['after the better one has left', { wonAtMs: 30 }],
    ['with another item', { wonAtMs: 15, items: [{ itemId: 'S-2', quantity: 1 }] }],
  ])('a worse rank that is served %s', (_, change) => {
    const sale = cleanSale();
    Object.assign(sale.line.entries.get('eve')!, change);
    expect(findViolations(sale)).toEqual([]);
  });
});

describe('the checker accepts for a sale without any units left', () => {
  it('SOLD_OUT for an item that was not requested', () => {
    const sale = cleanSale();
    addResponses(sale, 'k3', responseOf('SOLD_OUT', { itemId: 'S-2', remaining: 0 }));
    expect(findViolations(sale)).toEqual([]);
  });
});

describe('the checker accepts, because of an operator, a late payment or a lost response', () => {
  it('a refunded order, if its sale was withdrawn, and only then', () => {
    const sale = cleanSale();
    setOrder(sale, 'S.r1', { state: 'RELEASED', reason: 'sale-withdrawn' });
    setItem(sale, 0, { sold: 0, available: 3 });
    sale.audit.payments.refunded = 1;
    expect(findViolations({ ...sale, withdrawn: true })).toEqual([]);
    expect(countViolations(findViolations(sale), sale.audit)).toMatchObject({ lost: 1, unexplained: 1 });
  });

  it('an order for a late payment, if the replaced order names it, and only then', () => {
    const sale = cleanSale();
    sale.orders.push({ ...order('S.r8', [{ itemId: 'S-2', quantity: 1 }], 'PAID'), replaces: 'S.r2' });
    setItem(sale, 1, { sold: 1, available: 4 });
    sale.audit.payments.captured = 2;
    expect(countViolations(findViolations(sale), sale.audit)).toMatchObject({ unexplained: 1 });
    setOrder(sale, 'S.r2', { replacedBy: 'S.r8' });
    expect(findViolations(sale)).toEqual([]);
  });

  it('a released reservation for a late payment that could not get its units again', () => {
    const sale = cleanSale();
    sale.orders.push(order('S.r8', [{ itemId: 'S-2', quantity: 1 }], 'RELEASED', 'order-rejected'));
    expect(countViolations(findViolations(sale), sale.audit)).toMatchObject({ unexplained: 1 });
    expect(findViolations({ ...sale, boughtAgain: new Set(['S.r8']) })).toEqual([]);
    setOrder(sale, 'S.r8', { state: 'ORDERED', reason: null });
    expect(countViolations(findViolations({ ...sale, boughtAgain: new Set(['S.r8']) }), sale.audit)).toMatchObject({
      unexplained: 1,
    });
  });

  it('a capture after the buyer declined, only if the provider may misbehave and a payment was opened', () => {
    const sale = cleanSale();
    sale.purchases.get('S.r1')!.payment = 'declined';
    expect(countViolations(findViolations(sale), sale.audit)).toMatchObject({ unexplained: 1 });
    expect(findViolations({ ...sale, waywardProvider: true })).toEqual([]);
    sale.purchases.get('S.r1')!.payment = 'none';
    expect(countViolations(findViolations({ ...sale, waywardProvider: true }), sale.audit)).toMatchObject({
      unexplained: 1,
    });
  });

  it('a capture of a payment that was opened by a request without a response', () => {
    const sale = cleanSale();
    sale.purchases.get('S.r1')!.payment = 'unanswered';
    expect(findViolations(sale)).toEqual([]);
  });
});

describe('the verdict', () => {
  it.each<[string, (sale: SaleRecords) => Parameters<typeof evaluate>[1]]>([
    [
      'an open order',
      (w) => {
        setOrder(w, 'S.r2', { state: 'ORDERED', reason: null });
        w.purchases.get('S.r2')!.shown.pop();
        return w;
      },
    ],
    [
      'a draw that was not seen',
      (w) => {
        w.line.looks.pop();
        return w;
      },
    ],
    ['orders that could not be read', (w) => ({ audit: w.audit, orders: null })],
    ['an audit that could not be read', (w) => ({ audit: null, orders: w.orders })],
    [
      'messages under way',
      (w) => {
        w.audit.settling = 3;
        w.audit.verdict = 'unknown';
        return w;
      },
    ],
  ])('is unknown with %s', (_, change) => {
    const sale = cleanSale();
    expect(evaluate(sale, change(sale)).verdict).toBe('unknown');
  });

  it('is broken if Redis does not equal Postgres, or if the audit is broken', () => {
    const one = cleanSale();
    const two = cleanSale();
    one.audit.redisEqualsPostgres = false;
    two.audit.verdict = 'broken';
    two.audit.lost = 2;
    expect(evaluate(one, one).verdict).toBe('broken');
    expect(evaluate(two, two)).toMatchObject({ verdict: 'broken', counts: { lost: 2 } });
  });
});

describe('the outcome of a key', () => {
  const outcome = (...exchanges: Exchange[]): unknown => outcomeOf({ key: 'k', buyer: 'b', items: [], exchanges });

  it('is accepted if it has a 202, whatever other responses it has', () =>
    expect(outcome(responseOf('SOLD_OUT'), accepted('S.r', 1), responseOf('UNAVAILABLE'))).toEqual({
      word: 'accepted',
      rid: 'S.r',
    }));
  it('is the last refusal if it has no 202', () =>
    expect(outcome(responseOf('OVERLOADED'), responseOf('SOLD_OUT'), responseOf('LIMIT_REACHED'))).toEqual({
      word: 'refused',
      code: 'LIMIT_REACHED',
    }));
  it('is unknown after a lost request, until a later request is refused', () => {
    expect(outcome(responseOf('LOST', { reached: 'maybe' }), responseOf('UNAVAILABLE'))).toEqual({
      word: 'unknown',
      rid: null,
    });
    expect(outcome(responseOf('OUTCOME_UNKNOWN', { rid: 'S.r' }), responseOf('SOLD_OUT'))).toEqual({
      word: 'refused',
      code: 'SOLD_OUT',
    });
    expect(outcome(responseOf('SOLD_OUT'), responseOf('LOST', { reached: 'maybe' }))).toEqual({
      word: 'unknown',
      rid: null,
    });
  });
  it('is a refusal if no request reached the server', () =>
    expect(outcome(responseOf('LOST', { reached: 'no' }))).toEqual({ word: 'refused', code: 'UNREACHABLE' }));
});
