import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { RepeatedFailures } from './repeated-failures.js';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

describe('the failures of a queue', () => {
  it('are counted from the third attempt on, by their error', () => {
    const failures = new RepeatedFailures();
    for (const attempt of [1, 2, 3, 4]) failures.note(attempt, new Error('not on the list'));
    failures.note(8, new TypeError('no such item'));
    expect(failures.counts()).toEqual([
      ['Error: not on the list', 2],
      ['TypeError: no such item', 1],
    ]);
  });

  it('are forgotten when two minutes pass without one', () => {
    const failures = new RepeatedFailures();
    failures.note(3, new Error('a'));
    jest.advanceTimersByTime(119_000);
    failures.note(3, new Error('a'));
    jest.advanceTimersByTime(119_000);
    expect(failures.counts()).toEqual([['Error: a', 2]]);
    jest.advanceTimersByTime(2_000);
    expect(failures.counts()).toEqual([]);
  });

  it.each([
    ['duplicate key "acc-1" of ann@example.com in \'x\'', 'Error: duplicate key … of … in …'],
    ['reservation SALE.a1b2c3 has 17 units', 'Error: reservation … has … units'],
    ['first line\nsecond line', 'Error: first line second line'],
  ])('are named without values: %s', (message, name) => {
    const failures = new RepeatedFailures();
    failures.note(3, new Error(message));
    expect(failures.counts()).toEqual([[name, 1]]);
  });

  it('have at most five names and "other errors"', () => {
    const failures = new RepeatedFailures();
    for (const name of 'abcdefgha') failures.note(3, new Error(name));
    expect(failures.counts().map(([error, count]) => `${error} ${count}`)).toEqual([
      'Error: a 2',
      'Error: b 1',
      'Error: c 1',
      'Error: d 1',
      'Error: e 1',
      'other errors 3',
    ]);
  });
});
