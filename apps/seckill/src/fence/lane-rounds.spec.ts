import { describe, expect, it } from '@jest/globals';
import type { Publisher } from '@floodgate/platform';
import { ReservationRelay } from '../relay/reservation-relay.js';
import type { Reaper } from '../relay/reaper.js';
import type { LaneView } from '../stock/stock-update.store.js';
import type { RelayStore } from '../stock/relay.store.js';
import type { Fence } from './fence.js';
import type { LaneList } from './lane-list.js';
import { Lane, type LaneRegistry } from './lane-registry.js';
import { LaneRounds } from './lane-rounds.js';
import { LaneWatch } from './lane-watch.js';
import type { RedisLink } from './redis-link.js';

const hourMs = 3_600_000;
const units = { available: 5, unsettled: 0, moving: 0 };

/** An open lane that was last read `afterEndMs` after the end of its sale. */
function laneReadAfterEnd(afterEndMs: number, unsettled = 0): Lane {
  const lane = new Lane(`S${afterEndMs}`, 0);
  lane.applyOrdered({ epoch: 1, loadedEpoch: 1, version: 1, state: 'ARMED', closesAtMs: hourMs });
  lane.view = { nowMs: hourMs + afterEndMs, items: [{ itemId: 'i', ...units, unsettled }] } as unknown as LaneView;
  lane.open = true;
  lane.sound = true;
  return lane;
}

describe('the lanes of 300 sales that ended an hour ago', () => {
  const ended = Array.from({ length: 300 }, () => laneReadAfterEnd(hourMs));
  const running = laneReadAfterEnd(-1);
  const lanes = { all: () => [...ended, running] } as unknown as LaneRegistry;
  const rounds = 20;

  it('are read once by the lane watch in 20 rounds, but the lane of a running sale in each round', async () => {
    const read: Lane[] = [];
    const fence = { whenClosed: () => undefined, check: async (some: Lane[]) => void read.push(...some) };
    const list = { known: true, refresh: () => undefined } as unknown as LaneList;
    const watch = new LaneWatch({ up: true } as RedisLink, fence as unknown as Fence, list, lanes, {} as Publisher);
    for (let round = 0; round < rounds; round++) await watch.round();
    expect([read.length, read.filter((lane) => lane === running).length]).toEqual([300 + rounds, rounds]);
  });

  it('are also read once by the relay in 20 rounds', async () => {
    let reads = 0;
    const store = { unconfirmed: async () => ({ length: 0, oldestAgeMs: -1, entries: [], read: reads++ }) };
    const reaper = { sweep: async () => undefined } as unknown as Reaper;
    const publisher = { hasTransport: () => true } as unknown as Publisher;
    const relay = new ReservationRelay(store as unknown as RelayStore, lanes, publisher, reaper);
    for (let round = 0; round < rounds; round++) await relay.run(new AbortController().signal);
    expect(reads).toBe(300 + rounds);
  });
});

describe('a lane of a past sale', () => {
  const readsIn = (lane: Lane, seconds: number): number => {
    const rounds = new LaneRounds();
    return Array.from({ length: seconds }, (_, second) => rounds.next([lane], second * 1_000)).flat().length;
  };

  it('is read once a minute', () => {
    expect(readsIn(laneReadAfterEnd(hourMs), 180)).toBe(3);
  });

  it.each([
    ['ended just now', laneReadAfterEnd(60_000)],
    ['has an unpaid order', laneReadAfterEnd(hourMs, 1)],
    ['is closed', Object.assign(laneReadAfterEnd(hourMs), { open: false })],
    [
      'has a reservation in the relay',
      Object.assign(laneReadAfterEnd(hourMs), { relay: { length: 1, oldestAtMs: 1 } }),
    ],
  ])('is read each second if it %s', (_, lane) => {
    expect(readsIn(lane, 10)).toBe(10);
  });
});
