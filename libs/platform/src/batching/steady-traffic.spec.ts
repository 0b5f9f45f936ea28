import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { Batcher } from './batcher.js';

let sizes: number[];
let batcher: Batcher<null, null>;
beforeEach(() => {
  jest.useFakeTimers();
  sizes = [];
  const run = async (requests: null[]): Promise<null[]> => {
    sizes.push(requests.length);
    return requests;
  };
  batcher = new Batcher(run, { sizeMax: 128, batchesInFlightMax: 1, steadyPaceMs: 300 });
});
afterEach(() => void jest.useRealTimers());

async function send(atOnce: number, everyMs: number, forMs: number): Promise<void> {
  for (let ms = 0; ms < forMs; ms += everyMs) {
    for (let nth = 0; nth < atOnce; nth++) void batcher.request(null);
    await jest.advanceTimersByTimeAsync(everyMs);
  }
}

it('collects steady traffic into larger batches, and stops when the traffic does', async () => {
  await send(2, 100, 4_000);
  expect(sizes.slice(-3)).toEqual([6, 6, 6]);
  await jest.advanceTimersByTimeAsync(2_000);
  sizes = [];
  await send(2, 100, 200);
  expect(sizes).toEqual([1, 1, 1, 1]);
});

it('waits less in heavy traffic, whose batches fill sooner', async () => {
  await send(2, 10, 3_000);
  expect(sizes.at(-1)).toBe(20);
});

it.each([
  ['one caller in a loop', 1, 20, 4_000],
  ['a quiet shop', 2, 500, 4_000],
  ['a short burst', 2, 20, 1_500],
])('does not delay %s', async (_name, atOnce, everyMs, forMs) => {
  await send(atOnce, everyMs, forMs);
  expect(new Set(sizes)).toEqual(new Set([1]));
});
