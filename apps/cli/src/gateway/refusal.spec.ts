import { describe, expect, it } from '@jest/globals';
import { requestOf } from '@floodgate/contracts/api';
import { checkedPath } from './checked-input.js';
import { problemOf, refusal } from './refusal.js';

const segment = (id: string) => checkedPath({ id })['id'];
const skuSegment = (skuId: string) =>
  requestOf('getInventory', { path: { skuId: checkedPath({ skuId })['skuId']! } })
    .url.split('/')
    .at(-1);

describe('a refusal', () => {
  it.each([
    [400, 'refused'],
    [401, 'refused'],
    [403, 'refused'],
    [404, 'refused'],
    [409, 'refused'],
    [422, 'refused'],
    [429, 'refused'],
    [302, 'unknown'],
    [500, 'unknown'],
    [502, 'unknown'],
    [503, 'unknown'],
  ])('with status %d ends %s', (status, ending) => {
    expect(refusal('GET', problemOf(status, { code: 'SOME', detail: 'why' }), null)).toMatchObject({
      ending,
      message: expect.stringMatching(/^SOME: why/),
    });
  });

  it('lists all errors, the time to wait, and that a change may have been made', () => {
    const problem = problemOf(400, {
      code: 'INVALID_REQUEST',
      detail: 'bad',
      errors: [
        { path: '/value', message: 'is missing' },
        { path: '', message: 'is not JSON' },
      ],
    });
    expect(refusal('PUT', problem, null).message).toBe('INVALID_REQUEST: /value is missing; body is not JSON');
    expect(refusal('POST', problemOf(503, { code: 'UNAVAILABLE' }), '2').message).toBe(
      'UNAVAILABLE; the request may have gone through, so check before retrying; try again in 2 s',
    );
    expect(refusal('GET', problemOf(503, { code: 'UNAVAILABLE' }), 'soon').message).toBe('UNAVAILABLE');
  });

  it('without a problem document has the text of its status', () => {
    for (const body of [undefined, null, 'Bad gateway', { code: 7, detail: {}, errors: 'x', requestId: 1 }])
      expect(problemOf(502, body)).toEqual({ status: 502, code: 'HTTP_502', detail: '' });
  });
});

describe('an id in a path', () => {
  it.each(['..', '.', '', 'a/b', 'a?b', 'a%2fb', 'a b', 'ä', 'x'.repeat(129)])('is not %j', (text) => {
    expect(() => segment(text)).toThrow('is not a valid ID');
  });

  it.each(['s1.r_2~3-4', '...'])('may be %s', (text) => {
    expect(segment(text)).toBe(text);
  });
});

describe('a SKU in a path', () => {
  it.each([
    ['21730', '21730'],
    [' Tür/80 % ', 'T%C3%BCr%2F80%20%25'],
    ['a?b#c', 'a%3Fb%23c'],
  ])('%j is %s', (text, encoded) => {
    expect(skuSegment(text)).toBe(encoded);
  });

  it.each(['', ' ', '.', '..', 'a\nb', 'x'.repeat(101)])('is not %j', (text) => {
    expect(() => skuSegment(text)).toThrow('is not a valid SKU');
  });
});
