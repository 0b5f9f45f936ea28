import { expect, it } from '@jest/globals';
import { InfrastructureError } from '../errors.js';
import { isAway, isRetryable, translate } from './postgres-errors.js';

const coded = (code: string, message = '') => Object.assign(new Error(message), { code });

it.each(['ECONNREFUSED', 'ECONNRESET', 'EPIPE', 'ETIMEDOUT', '57P01', '57P03', '53300', '08006', '25006'])(
  '%s: the server is down',
  (code) => {
    expect(isAway(coded(code))).toBe(true);
  },
);

it.each([
  'Connection terminated unexpectedly',
  'timeout exceeded when trying to connect',
  'Connection terminated due to connection timeout',
  'Query read timeout',
])('"%s": the server is away', (message) => {
  expect(isAway(new Error(message))).toBe(true);
});

it.each([
  'server conn crashed?',
  'query_wait_timeout',
  'client_login_timeout (server down)',
  'no more connections allowed (max_client_conn)',
  'server login has been failing, try again later (server_login_retry)',
  'server login has been failing, cached error: connect failed (server_login_retry)',
  'the database system is starting up',
])('"%s" of a pooler is an outage', (message) => {
  expect(isAway(coded('08P01', message))).toBe(true);
});

it.each([
  'unsupported startup parameter: options',
  'no such database: shop',
  'SASL authentication failed',
  'SSL required',
  'transaction blocks not allowed in statement pooling mode',
  'server login has been failing, cached error: password authentication failed for user "shop" (server_login_retry)',
  'bind message supplies 1 parameters, but prepared statement "" requires 2',
])('"%s" is a wrong setting or a bug, and no outage', (message) => {
  expect(isAway(coded('08P01', message))).toBe(false);
});

it('refusals on every address mean that the server is down', () => {
  expect(isAway(new AggregateError([coded('ECONNREFUSED'), coded('ECONNREFUSED')]))).toBe(true);
});

it.each(['23505', '42P01', '57014', '22P02'])('%s: the server is up', (code) => {
  expect([isAway(coded(code)), isRetryable(coded(code))]).toEqual([false, false]);
});

it.each(['40001', '40P01', '55P03'])('%s is worth another try', (code) => {
  expect(isRetryable(coded(code))).toBe(true);
});

it('leaves other errors unchanged, and those that are classified already', () => {
  const translated = new InfrastructureError('x', { outcome: 'unknown' });
  const other = coded('23505');
  expect([translate(translated, 'not-done'), translate(other, 'unknown')]).toEqual([translated, other]);
  expect(translate(coded('57P01'), 'unknown')).toMatchObject({ outcome: 'unknown' });
});

it.each([
  ['timeout exceeded when trying to connect', /too little CPU$/],
  ['Connection terminated due to connection timeout', /too little CPU$/],
  ['Query read timeout', /too little CPU$/],
  ['Connection terminated unexpectedly', /^Postgres is away$/],
])('blames only Postgres unless a time-out of this process has expired: %s', (message, says) => {
  expect(translate(new Error(message), 'unknown')).toMatchObject({ message: expect.stringMatching(says) });
});
