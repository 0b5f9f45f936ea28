import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { Semaphore } from './semaphore.js';

let semaphore: Semaphore;
let events: string[];

const request = (name: string, key?: string): void =>
  void semaphore.acquire(key).then((hasSlot) => events.push(hasSlot ? name : `${name} gave up`));

async function release(): Promise<void> {
  semaphore.release();
  await jest.advanceTimersByTimeAsync(0);
}

beforeEach(async () => {
  jest.useFakeTimers();
  semaphore = new Semaphore(1, { waitMaxMs: 3_000, backlogMs: 1_000 });
  events = [];
  await semaphore.acquire();
});
afterEach(() => void jest.useRealTimers());

it('serves callers in order, without delaying another key', async () => {
  request('a');
  request('b');
  request('other', 'other key');
  await release();
  expect(events).toEqual(['other', 'a']);
});

it('serves the newest caller first in a backlog, and the older ones afterwards', async () => {
  request('old');
  jest.advanceTimersByTime(1_000);
  request('new');
  await release();
  await release();
  expect(events).toEqual(['new', 'old']);
});

it('gives no slot to a caller that has timed out', async () => {
  request('late');
  jest.advanceTimersByTime(3_000);
  request('next');
  request('one too many');
  await release();
  expect(events).toEqual(['late gave up', 'next']);
});

it('gives the next slot to a caller that asks for it, who neither times out nor yields to newer ones', async () => {
  void semaphore.acquireNext().then(() => events.push('preferred'));
  jest.advanceTimersByTime(5_000);
  request('new');
  await jest.advanceTimersByTimeAsync(0);
  expect(events).toEqual([]);
  await release();
  expect(events).toEqual(['preferred']);
  await release();
  expect(events).toEqual(['preferred', 'new']);
});
