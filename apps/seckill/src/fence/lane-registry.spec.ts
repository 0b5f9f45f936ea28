import { describe, expect, it } from '@jest/globals';
import type { LaneView } from '../stock/stock-update.store.js';
import { Lane } from './lane-registry.js';

const second = 1_000;
const ordered = (epoch: number, loadedEpoch: number) => ({
  epoch,
  loadedEpoch,
  version: 1,
  state: 'ARMED' as const,
  closesAtMs: 0,
});

it('a lane knows since when reservations wait for Postgres', () => {
  const lane = new Lane('S', 0);
  const since = [
    [0, 0, 1_000],
    // The first reservation that waits was made since the last look.
    [3, 0, 2_000],
    [5, 0, 3_000],
    // Postgres has decided all that were made until then.
    [4, 2_600, 4_000],
    [0, 4_100, 5_000],
    [1, 4_100, 9_000],
  ].map(([undecided, decidedAtMs, nowMs]) => {
    lane.applyView({
      load: '1',
      undecided,
      judgedAtMs: decidedAtMs,
      nowMs,
      admittedFrom: 0,
      accounts: [],
    } as unknown as LaneView);
    return lane.undecidedSinceMs;
  });
  expect(since).toEqual([null, 2_000, 2_000, 2_600, null, 9_000]);
});

describe('a lane that waits for its load', () => {
  it('considers the load lost after 30 s, counted from the first call', () => {
    const lane = new Lane('S', 0);
    lane.applyOrdered(ordered(2, 1));
    expect([100, 130, 131].map((at) => lane.hasWaitedTooLong(at * second))).toEqual([false, false, true]);
  });

  it('does not wait if no load was requested', () => {
    const lane = new Lane('S', 0);
    expect([0, 1_000].map((at) => lane.hasWaitedTooLong(at * second))).toEqual([false, false]);
  });

  /**
   * Simulates a queue of loads that take `loadSeconds` each. A load that counts as lost is requested again. Returns the epoch with which
   * the lane opens.
   */
  function epochsUntilOpen(loadSeconds: number): number {
    const lane = new Lane('S', 0);
    let epoch = 2;
    lane.applyOrdered(ordered(epoch, 1));
    for (let at = 0, loading = 2, doneAt = loadSeconds; at < 3_600; at++) {
      if (at >= doneAt) {
        if (loading === epoch) return epoch;
        loading++;
        doneAt = at + loadSeconds;
      }
      if (lane.hasWaitedTooLong(at * second)) lane.applyOrdered(ordered(++epoch, 1));
    }
    throw new Error(`never open, and at epoch ${epoch}`);
  }

  it.each([
    [10, 2],
    [40, 3],
    [100, 5],
  ])('finally opens if a load takes %i seconds', (loadSeconds, epochs) => {
    expect(epochsUntilOpen(loadSeconds)).toBe(epochs);
  });

  it('waits while the load makes progress, and 30 s longer', () => {
    const lane = new Lane('S', 0);
    lane.applyOrdered(ordered(2, 1));
    const seen = Array.from({ length: 600 }, (_, at) => {
      lane.applyView({ load: '2.1', beats: Math.min(at, 500), admittedFrom: 0, accounts: [] } as unknown as LaneView);
      return lane.hasWaitedTooLong(at * second);
    });
    expect(seen.indexOf(true)).toBe(531);
  });

  it('waits only 30 s again after it was open, even if earlier loads were lost', () => {
    const lane = new Lane('S', 0);
    for (const epoch of [2, 3, 4]) {
      lane.applyOrdered(ordered(epoch, 1));
      lane.hasWaitedTooLong(0);
    }
    lane.applyOpened();
    lane.applyOrdered(ordered(5, 4));
    expect([0, 31].map((at) => lane.hasWaitedTooLong(at * second))).toEqual([false, true]);
  });
});
