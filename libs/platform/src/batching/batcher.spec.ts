import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { InfrastructureError } from '../errors.js';
import { Batcher } from './batcher.js';
import { Batchers, type LaneKey } from './batchers.js';
import { pauseBetweenBatchesMs } from './pause-between-batches.js';

/** Returns a batcher whose work waits for `release`, and the list of batches that it has run. */
function heldBatcher(run: (request: number) => string = String, sizeMax = 3) {
  const batches: number[][] = [];
  const gates: (() => void)[] = [];
  const batcher = new Batcher<number, string>(
    async (requests) => {
      batches.push(requests);
      await new Promise<void>((resolve) => gates.push(resolve));
      return requests.map(run);
    },
    { sizeMax, batchesInFlightMax: 1 },
  );
  const letGo = async (): Promise<void> => {
    gates.shift()?.();
    for (let turns = 0; turns < 10; turns++) await Promise.resolve();
  };
  return { batcher, batches, letGo, open: () => gates.length };
}

afterEach(() => void jest.useRealTimers());

describe('Batcher', () => {
  it('sends the first question alone and at once, batches the rest, and returns each response to its caller', async () => {
    const { batcher, batches, letGo } = heldBatcher();
    const responses = Promise.all([1, 2, 3, 4, 5].map((request) => batcher.request(request)));
    expect(batches).toEqual([[1]]);
    await letGo();
    expect(batches).toEqual([[1], [2, 3, 4]]);
    await letGo();
    await letGo();
    expect(batches).toEqual([[1], [2, 3, 4], [5]]);
    expect(await responses).toEqual(['1', '2', '3', '4', '5']);
  });

  it('waits longer after a batch of several questions, until one comes alone', async () => {
    jest.useFakeTimers({ now: 0 });
    const batcher = new Batcher(async (all: null[]) => all.map(() => Date.now()), {
      sizeMax: 10,
      batchesInFlightMax: 1,
      paceMs: () => 20,
      rushPaceMs: () => 200,
    });
    const sentAtMs = [0, 5, 10, 30, 225].map(
      (atMs) => new Promise((resolve) => setTimeout(() => resolve(batcher.request(null)), atMs)),
    );
    await jest.advanceTimersByTimeAsync(1_000);
    expect(await Promise.all(sentAtMs)).toEqual([0, 20, 20, 220, 240]);
  });

  it('with a pace, begins a batch only after a while, or when it is full', async () => {
    jest.useFakeTimers();
    const sizes: number[] = [];
    let paceMs = 100;
    const run = async (requests: number[]) => {
      sizes.push(requests.length);
      return requests;
    };
    const batcher = new Batcher(run, { sizeMax: 3, batchesInFlightMax: 2, paceMs: () => paceMs });
    const request = async (count: number, laterMs: number) => {
      for (let left = count; left > 0; left--) void batcher.request(left);
      await jest.advanceTimersByTimeAsync(laterMs);
    };
    await request(1, 0);
    await request(2, 99);
    expect(sizes).toEqual([1]);
    await request(0, 1);
    expect(sizes).toEqual([1, 2]);
    await request(4, 0);
    expect(sizes).toEqual([1, 2, 3]);
    paceMs = 0;
    await request(0, 100);
    await request(1, 0);
    expect(sizes).toEqual([1, 2, 3, 1, 1]);
  });

  it.each([
    [5, 50],
    [30, 120],
    [70, 200],
  ])('after a batch that took %i ms, a pace of 50 ms that follows the load lasts %i ms', async (tookMs, pauseMs) => {
    jest.useFakeTimers();
    const begunAtMs: number[] = [];
    const run = (requests: number[]) => {
      begunAtMs.push(Date.now());
      return new Promise<number[]>((resolve) => {
        setTimeout(() => resolve(requests), tookMs);
      });
    };
    const paceMs = (lastMs: number) => pauseBetweenBatchesMs(50, lastMs);
    const batcher = new Batcher(run, { sizeMax: 1_000, batchesInFlightMax: 1, paceMs });
    for (let nth = 0; nth < 500; nth++) {
      void batcher.request(nth);
      await jest.advanceTimersByTimeAsync(1);
    }
    expect(begunAtMs[2]! - begunAtMs[1]!).toBe(pauseMs);
  });

  it('rejects questions that wait too long, and answers those that it has sent', async () => {
    jest.useFakeTimers();
    const batcher = new Batcher<number, number>(
      (requests) =>
        new Promise((resolve) => {
          setTimeout(() => resolve(requests), 150);
        }),
      { sizeMax: 1, batchesInFlightMax: 1, waitMaxMs: 100 },
    );
    const settled = Promise.allSettled([batcher.request(1), batcher.request(2), batcher.request(3, 50)]);
    await jest.advanceTimersByTimeAsync(200);
    expect((await settled).map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'rejected']);
  });

  it('rejects only the question that caused the error', async () => {
    const batcher = new Batcher<number, string>(
      (requests) => {
        if (requests.includes(3)) return Promise.reject(new Error('three'));
        return Promise.resolve(requests.map(String));
      },
      { sizeMax: 10, batchesInFlightMax: 1 },
    );
    const settled = await Promise.allSettled([0, 1, 2, 3, 4].map((request) => batcher.request(request)));
    expect(settled.map((one) => (one.status === 'fulfilled' ? one.value : (one.reason as Error).message))).toEqual([
      '0',
      '1',
      '2',
      'three',
      '4',
    ]);
  });

  it('in an outage, rejects the whole batch without searching for a bad question', async () => {
    let runs = 0;
    const batcher = new Batcher<number, string>(
      () => {
        runs++;
        return Promise.reject(new InfrastructureError('away'));
      },
      { sizeMax: 10, batchesInFlightMax: 1 },
    );
    const settled = await Promise.allSettled([0, 1, 2, 3, 4].map((request) => batcher.request(request)));
    expect(settled.every((one) => one.status === 'rejected' && one.reason instanceof InfrastructureError)).toBe(true);
    expect(runs).toBe(2);
  });

  it('fails if the number of responses is wrong', async () => {
    const batcher = new Batcher<number, string>(() => Promise.resolve(['one', 'too many']), {
      sizeMax: 10,
      batchesInFlightMax: 1,
    });
    await expect(batcher.request(1)).rejects.toThrow('2 answers to 1 questions');
  });
});

it('Batchers joins only questions with the same key', async () => {
  const batchers = new Batchers<LaneKey, string, string>(
    async ([saleId, lane], requests) => requests.map(() => `${saleId} ${lane} ${requests.join('')}`),
    { sizeMax: 10, batchesInFlightMax: 1, gathers: true },
  );
  const responses = await Promise.all([
    batchers.request(['s', 1], 'a'),
    batchers.request(['s', 11], 'b'),
    batchers.request(['s1', 1], 'c'),
    batchers.request(['s', 1], 'd'),
  ]);
  expect(responses).toEqual(['s 1 ad', 's 11 b', 's1 1 c', 's 1 ad']);
});
