import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { LaneScheduler, laneShares } from './lane-scheduler.js';

/** A message is its lane: `sale/lane`. */
let calls: { messages: string[]; end: () => void; fail: (error: Error) => void }[];
let postponed: string[];
let scheduler: LaneScheduler<string>;
beforeEach(() => {
  jest.useFakeTimers();
  calls = [];
  postponed = [];
  scheduler = new LaneScheduler<string>({
    laneOf: (message) => ({ saleId: message.split('/')[0]!, lane: Number(message.split('/')[1]) }),
    sizeOf: () => 1,
    sizeMax: 4,
    handle: (messages) => new Promise((end, fail) => calls.push({ messages, end, fail })),
    postpone: async (messages) => void postponed.push(...messages),
  });
});
afterEach(() => void jest.useRealTimers());

function batch(...messages: string[]): { state: string } {
  const seen = { state: 'leads' };
  scheduler
    .run(messages, () => (seen.state = 'stepped aside'))
    .then(
      () => (seen.state = 'done'),
      (error: Error) => (seen.state = error.message),
    );
  return seen;
}
const times = (count: number, message: string): string[] => Array.from({ length: count }, () => message);
const called = (): string[] => calls.map(({ messages }) => `${messages.length} of ${messages[0]}`);
async function end(nth: number): Promise<void> {
  calls[nth]!.end();
  await jest.advanceTimersByTimeAsync(0);
}

describe('the lane scheduler', () => {
  it('calls for different lanes at the same time, and for one lane one after the other', async () => {
    const first = batch(...times(5, 'a/0'), 'b/0');
    expect(called()).toEqual(['4 of a/0', '1 of b/0']);
    await end(0);
    await end(1);
    expect([called().at(-1), first.state]).toEqual(['1 of a/0', 'leads']);
    await end(2);
    expect(first.state).toBe('done');
  });

  it('limits the calls of one sale, and those of all sales', async () => {
    batch('a/0', 'a/1', 'a/2', 'a/3', 'b/0', 'c/0', 'd/0', 'e/0');
    expect(called()).toEqual(['a/0', 'a/1', 'a/2', 'b/0', 'c/0', 'd/0'].map((lane) => `1 of ${lane}`));
    await end(3);
    expect(called().slice(6)).toEqual(['1 of e/0']);
  });

  it('lets a batch step aside when only slow lanes are left in it', async () => {
    const first = batch('a/0', 'a/1', 'a/2', 'a/3', ...times(5, 'b/0'));
    await jest.advanceTimersByTimeAsync(laneShares.slowMs - 1);
    await end(3);
    await jest.advanceTimersByTimeAsync(1);
    expect(first.state).toBe('leads');
    await end(4);
    expect([first.state, batch('a/0').state, postponed]).toEqual(['stepped aside', 'stepped aside', []]);
  });

  it('postpones what a slow lane has beyond its share, and nothing of a lane that gets on', async () => {
    batch(...times(100, 'a/0'), ...times(100, 'b/0'));
    await jest.advanceTimersByTimeAsync(laneShares.slowMs - 1);
    await end(1);
    await jest.advanceTimersByTimeAsync(1);
    expect(postponed).toEqual(times(100 - 4 - laneShares.stalledMax, 'a/0'));
  });

  it('begins no more calls for a batch after an error, and rejects when its other calls have ended', async () => {
    const first = batch(...times(9, 'a/0'), 'b/0');
    calls[0]!.fail(new Error('away'));
    await jest.advanceTimersByTimeAsync(0);
    expect(first.state).toBe('leads');
    await end(1);
    expect([first.state, calls.length]).toEqual(['away', 2]);
  });
});
