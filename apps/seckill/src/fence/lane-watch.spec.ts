import { describe, expect, it } from '@jest/globals';
import type { Publisher } from '@floodgate/platform';
import type { Fence } from './fence.js';
import type { LaneList } from './lane-list.js';
import { Lane, type LaneRegistry } from './lane-registry.js';
import { LaneWatch } from './lane-watch.js';
import type { RedisLink } from './redis-link.js';

const ordered = (epoch: number, loadedEpoch: number) => ({
  epoch,
  loadedEpoch,
  version: 1,
  state: 'ARMED' as const,
  closesAtMs: 0,
});

/**
 * Runs one round of {@link LaneWatch} for a lane that Redis has lost. `meanwhile` runs during the check.
 * @returns the requested rebuilds
 */
async function rebuildsOf(lane: Lane, meanwhile: () => void): Promise<unknown[]> {
  const requested: unknown[] = [];
  const fence = { whenClosed: () => undefined, check: async () => meanwhile() } as unknown as Fence;
  const publisher = {
    publish: async (_queue: string, { seen }: { seen: unknown[] }) => void requested.push(...seen),
  } as unknown as Publisher;
  const list = { known: true, refresh: () => undefined } as unknown as LaneList;
  await new LaneWatch(
    { up: true } as RedisLink,
    fence,
    list,
    { all: () => [lane] } as unknown as LaneRegistry,
    publisher,
  ).round();
  return requested;
}

describe('a lane that Redis has lost', () => {
  it('causes a request for a rebuild, with the epoch of its last load', async () => {
    const lane = new Lane('S', 0);
    lane.applyOrdered(ordered(1, 1));
    expect(await rebuildsOf(lane, () => undefined)).toEqual([{ saleId: 'S', lane: 0, epoch: 1 }]);
  });

  it('causes no request with a newer epoch that another process has requested during the check, because that would replace its load', async () => {
    const lane = new Lane('S', 0);
    lane.applyOrdered(ordered(1, 1));
    expect(await rebuildsOf(lane, () => lane.applyOrdered(ordered(2, 1)))).toEqual([
      { saleId: 'S', lane: 0, epoch: 1 },
    ]);
  });
});
