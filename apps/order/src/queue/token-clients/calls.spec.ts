import { expect, it } from '@jest/globals';
import type { Calls } from '../state/stored-calls.js';
import { advanceCalls, noCalls, type CallFacts } from './calls.js';

const facts = {
  opensAtMs: 0,
  isSelling: true,
  lastNumber: 1_000,
  silent: 1_000,
  pace: 100,
  free: new Map([['shoe', 1]]),
};
const atOpening = (more: Partial<CallFacts> = {}) => advanceCalls(noCalls, { ...facts, nowMs: -1, ...more });

function until(calls: Calls, endMs: number, more: Partial<CallFacts> = {}): Calls {
  while (calls.atMs < endMs) calls = advanceCalls(calls, { ...facts, nowMs: calls.atMs + 250, ...more });
  return calls;
}

it('calls numbers at the pace, and gives each more than three seconds', () => {
  expect(until(atOpening(), 4_000)).toMatchObject({ counter: 500, settledTo: 0 });
  expect(until(atOpening(), 4_250)).toMatchObject({ settledTo: 100 });
});

it('does not wait for the old opening if the sale opens early', () => {
  const opened = advanceCalls(atOpening({ opensAtMs: 600_000 }), { ...facts, nowMs: 0 });
  expect(until(opened, 4_250).settledTo).toBe(100);
});

it('calls a few token clients among many entries all at once', () => {
  expect(atOpening({ silent: 3, lastNumber: 100_000 }).counter).toBe(100_000);
});

it.each([
  ['a pause', (calls: Calls) => until(calls, 60_000, { isSelling: false })],
  ['an outage', (calls: Calls) => advanceCalls(calls, { ...facts, nowMs: 60_000 })],
])('gives open calls 20 s after %s, but does not repeat settled ones', (_, interrupt) => {
  const resumed = interrupt(until(atOpening(), 4_250));
  expect([until(resumed, 79_750).settledTo, until(resumed, 80_000).settledTo]).toEqual([100, 1_000]);
});

it('does not count the time that slow rounds take', () => {
  const slow = advanceCalls(atOpening(), { ...facts, nowMs: 2_500 });
  expect([until(slow, 6_000).settledTo, until(slow, 6_250).settledTo]).toEqual([0, 100]);
});

it('waits once, for 20 s, when a sold-out item gets units', () => {
  const soldOut = until(atOpening(), 60_000, { free: new Map([['shoe', 0]]) });
  expect([until(soldOut, 80_000).recalls, until(soldOut, 80_250).recalls]).toEqual([{ shoe: 80_250 }, {}]);
});

it('ends the calls even if overload makes every round look like the end of an outage', () => {
  let calls = atOpening({ lastNumber: 100 });
  while (calls.atMs < 60_000) calls = advanceCalls(calls, { ...facts, lastNumber: 100, nowMs: calls.atMs + 5_000 });
  expect(calls.settledTo).toBe(100);
});
