import { describe, expect, it } from '@jest/globals';
import { causeOf } from './error-cause.js';

/** Errors with the same cause, and the cause. */
const causes: Record<string, readonly string[]> = {
  // Postgres
  'error: duplicate key value violates unique constraint "orders_pkey"': [
    'error: duplicate key value violates unique constraint "orders_pkey"',
  ],
  'error: relation "lane_item" is locked': ['error: relation "lane_item" is locked'],
  'error: relation "payment" is locked': ['error: relation "payment" is locked'],
  'error: null value in column "account_id" of relation "orders" violates not-null constraint': [
    'error: null value in column "account_id" of relation "orders" violates not-null constraint',
  ],
  'error: invalid input syntax for type integer: …': [
    'error: invalid input syntax for type integer: "abc"',
    'error: invalid input syntax for type integer: "Ann Lee, Main Street"',
  ],
  'error: Process … waits for ShareLock on transaction … blocked by process …': [
    'error: Process 4711 waits for ShareLock on transaction 9312; blocked by process 88.',
    'error: Process 12 waits for ShareLock on transaction 9400; blocked by process 4711.',
  ],
  'error: canceling statement due to statement timeout': ['error: canceling statement due to statement timeout'],
  'error: Key (account_id)=… already exists.': [
    'error: Key (account_id)=(ann) already exists.',
    'error: Key (account_id)=(Li Wei) already exists.',
  ],
  // Mail servers
  'Error: 550 5.1.1 … Recipient address rejected: User unknown in local recipient table': [
    'Error: 550 5.1.1 <ann@example.com>: Recipient address rejected: User unknown in local recipient table',
    'Error: 550 5.1.1 <li.wei@example.org>: Recipient address rejected: User unknown in local recipient table',
  ],
  'Error: 451 4.7.1 Greylisting in action, please come back in …': [
    'Error: 451 4.7.1 Greylisting in action, please come back in 00:05:00',
    'Error: 451 4.7.1 Greylisting in action, please come back in 00:04:12',
  ],
  'Error: 421 4.7.0 Too many connections from …': [
    'Error: 421 4.7.0 Too many connections from 10.0.0.7',
    'Error: 421 4.7.0 Too many connections from 10.0.0.8',
  ],
  // Time-outs and connections
  'TimeoutError: no answer within … ms': [
    'TimeoutError: no answer within 3000 ms',
    'TimeoutError: no answer within 500 ms',
  ],
  'Error: connect ECONNREFUSED …': [
    'Error: connect ECONNREFUSED 127.0.0.1:5432',
    'Error: connect ECONNREFUSED ::1:5432',
  ],
  'Error: the warehouse answered 503': ['Error: the warehouse answered 503'],
  'Error: the warehouse answered 422': ['Error: the warehouse answered 422'],
  // The platform's own errors
  'SaleMissingError: sale … has not arrived yet': [
    'SaleMissingError: sale nosale has not arrived yet',
    'SaleMissingError: sale 7f3a9c has not arrived yet',
    'SaleMissingError: sale Autumn has not arrived yet',
  ],
  'Error: order … is no longer STUCK': [
    'Error: order Sale1.AAAAAAAAAAAAAAAAAAAAAA is no longer STUCK',
    'Error: order autumn.abcdefghijklmnopqrsTUV is no longer STUCK',
    'Error: order autumn.x8cdefghijklmnopqrsTUV is no longer STUCK',
  ],
  'Error: account … is not on the list': [
    'Error: account ann is not on the list',
    'Error: account Li Wei is not on the list',
    'Error: account "Ann Lee" is not on the list',
  ],
  'Error: the items … are missing': ['Error: the items a1, b2, c3 are missing', 'Error: the items a1 are missing'],
  // Texts without values
  "Error: it doesn't fit, so it isn't stored": ["Error: it doesn't fit, so it isn't stored"],
  'Error: poisoned account': ['Error: poisoned account'],
  'PaymentProviderUnavailableError: stripe made no refund': ['PaymentProviderUnavailableError: stripe made no refund'],
  'Error: first line second line': ['Error: first line\nsecond line'],
  'no error': ['no error'],
  '': [''],
};

describe.each(Object.entries(causes))('the cause "%s"', (cause, errors) => {
  it('is the same for errors that differ only in ids, numbers or names', () => {
    expect(errors.map(causeOf)).toEqual(errors.map(() => cause));
  });

  it('is its own cause, so it can be sent back', () => {
    expect(causeOf(cause)).toBe(cause);
  });
});

it('a cause has at most 200 characters, whatever a long error repeats', () => {
  for (const part of ['a', 'A1', "'", '"', ' ', 'aB-', 'account Ann ', '=('])
    expect(causeOf(part.repeat(500).slice(0, 500)).length).toBeLessThanOrEqual(200);
});
