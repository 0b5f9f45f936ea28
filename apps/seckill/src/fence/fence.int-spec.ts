import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import type { Attempt, LaneUpdate } from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import type { Redis } from 'ioredis';
import { StockStore } from '../stock/stock.store.js';
import { LaneFixture } from '../support/lane-fixture.js';
import { PrivateRedis } from '../support/private-redis.js';
import { SeckillHarness } from '../support/seckill-harness.js';
import { Fence } from './fence.js';
import { LaneList } from './lane-list.js';
import { LaneRegistry } from './lane-registry.js';
import { LaneWatch } from './lane-watch.js';

jest.setTimeout(60_000);

let server: PrivateRedis;
let redis: Redis;
let harness: SeckillHarness;

beforeAll(async () => {
  server = await PrivateRedis.start('--appendonly', 'yes');
  redis = await server.connect();
  harness = await SeckillHarness.start({ redis: server.url });
}, 60_000);
beforeEach(() => {
  // The lanes of earlier tests are archived.
  Object.assign(harness.orderRecords, { lanes: [], rows: [], undecided: 0 });
});
afterAll(async () => {
  await harness.close();
  redis.disconnect();
  await server.stop();
}, 60_000);

const armed = async (change = {}): Promise<LaneFixture> => {
  const lane = new LaneFixture(redis, await harness.arm(change));
  await selling(lane, 1);
  return lane;
};
const request = async (lane: LaneFixture, ...attempts: Attempt[]): Promise<string[]> => {
  const { results } = await harness.reserve(lane.saleId, attempts);
  return results.map(({ word }) => word);
};
/** The last message to the gateways about a lane. */
const lastUpdate = (lane: LaneFixture): LaneUpdate | undefined =>
  harness.stockUpdates.flatMap(({ lanes }) => lanes).findLast(({ saleId }) => saleId === lane.saleId);
const selling = async (lane: LaneFixture, epoch: number): Promise<void> => {
  await eventually(() => expect(lastUpdate(lane)).toMatchObject({ selling: true, epoch }), 30_000);
};
const epochsLoaded = (lane: LaneFixture): number[] =>
  harness.orderRecords.loaded.filter(({ saleId }) => saleId === lane.saleId).map(({ epoch }) => epoch);

describe('after a restart of Redis', () => {
  it('stops selling, updates the stock update, requests a rebuild, loads the reservations from Postgres, and sells again', async () => {
    const lanes = [await armed(), await armed()];
    const kept = lanes[0]!.attempt('ada', 'k', [[1, 2]]);
    const released = lanes[0]!.attempt('bob', 'k');
    const fresh = lanes[0]!.attempt('cat', 'k');
    expect(await request(lanes[0]!, kept, released)).toEqual(['reserved', 'reserved']);
    harness.orderRecords.rows = [
      lanes[0]!.row(kept, 1, 'open', { number: 1 }),
      lanes[0]!.row(released, 2, 'closed', { number: 2 }),
    ];
    await reconnected(async () => {
      await redis.flushall();
      await server.restart();
    });
    for (const lane of lanes) await selling(lane, 2);
    expect(
      harness.stockUpdates
        .flatMap(({ lanes: all }) => all)
        .some(({ saleId, selling: sells }) => saleId === lanes[0]!.saleId && !sells),
    ).toBe(true);
    expect(
      harness.orderRecords.rebuilds.filter(({ seen }) =>
        lanes.every((lane) => seen.some(({ saleId }) => saleId === lane.saleId)),
      ),
    ).not.toEqual([]);
    expect(await request(lanes[0]!, kept, released, fresh)).toEqual(['replayed', 'replayed', 'reserved']);
    expect(await request(lanes[1]!, lanes[1]!.attempt('ada', 'k'))).toEqual(['reserved']);
    expect(await lanes[0]!.counts()).toEqual({ 1: [2, 3], 2: [3, 0] });
  });

  it('rebuilds the lane even if Redis has kept all data, because its last second may be missing', async () => {
    const lane = await armed();
    const attempt = lane.attempt('ada', 'k');
    expect(await request(lane, attempt)).toEqual(['reserved']);
    await reconnected(() => server.restart());
    await selling(lane, 2);
    expect(await request(lane, attempt)).toEqual(['replayed']);
    expect(await lane.counts()).toEqual({ 1: [4, 1], 2: [3, 0] });
  });

  it('does not sell while the queue has reservations that Postgres has not decided', async () => {
    const lane = await armed();
    harness.orderRecords.undecided = 3;
    await reconnected(() => server.restart());
    await eventually(() => expect(harness.orderRecords.lanes[0]!.epoch).toBe(2));
    await eventually(async () => expect(await request(lane, lane.attempt('ada', 'k'))).toEqual(['unavailable']));
    // The increasing `beats` show other processes that the load is still running, so they do not request another one.
    await eventually(async () => expect((await lane.view()).beats).toBeGreaterThan(1));
    harness.orderRecords.undecided = 0;
    await selling(lane, 2);
    expect(await request(lane, lane.attempt('ada', 'k'))).toEqual(['reserved']);
  });

  it('waits also if only the slower one of two order processes has undecided reservations', async () => {
    const lane = await armed();
    let undecided = 3;
    let requests = 0;
    const leave = await harness.joinSlowOrder(() => {
      requests++;
      return undecided;
    });
    try {
      await reconnected(() => server.restart());
      await eventually(() => expect(requests).toBeGreaterThan(5), 30_000);
      expect(lastUpdate(lane)).toMatchObject({ selling: false });
      undecided = 0;
      await selling(lane, 2);
    } finally {
      await leave();
    }
  });
});

describe('without a restart', () => {
  it.each<[string, (lane: LaneFixture) => Promise<unknown>]>([
    ['flushed scripts', () => redis.script('FLUSH')],
    ['flushed data', () => redis.flushall()],
    ['a deleted lane', (lane) => lane.drop()],
    ['a deleted stock', (lane) => redis.del(lane.keys.stock)],
  ])('%s: the lane is rebuilt with a new epoch', async (_what, cause) => {
    const lane = await armed();
    await cause(lane);
    await eventually(async () => {
      // Until the rebuild, buyers may get `unavailable`, but no wrong answer.
      const [word] = await request(lane, lane.attempt('ada', 'k'));
      expect(['unavailable', 'reserved', 'replayed']).toContain(word);
      expect(epochsLoaded(lane)).toContain(2);
    });
    await selling(lane, 2);
    expect(['reserved', 'replayed']).toContain((await request(lane, lane.attempt('ada', 'k')))[0]);
    expect(await lane.counts()).toEqual({ 1: [4, 1], 2: [3, 0] });
  });

  it('a row from Postgres with a higher number than Redis has given causes a rebuild', async () => {
    const lane = await armed();
    const row = lane.row(lane.attempt('ada', 'k'), 1, 'open', { number: 40 });
    harness.orderRecords.rows = [row];
    await harness.publisher.publish('sync-stock', { saleId: lane.saleId, lane: 0, rows: [row] });
    await selling(lane, 2);
    expect(await lane.results(lane.attempt('bob', 'k')).catch(() => [])).toEqual([]);
    lane.epoch = 2;
    // The next number is not 41, because a message that was sent before the load may still contain a reservation with that number.
    expect(await lane.results(lane.attempt('bob', 'k'))).toMatchObject([{ word: 'reserved', number: 297 }]);
  });

  it('a lost connection causes no rebuild: the lane sells again with the same epoch', async () => {
    const lane = await armed();
    await redis.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
    await eventually(async () => expect(await request(lane, lane.attempt('ada', 'k'))).toEqual(['reserved']));
    expect(epochsLoaded(lane)).toEqual([1]);
  });

  it('a server that hangs gives outcome-unknown, then unavailable at once, and sells again afterwards', async () => {
    const lane = await armed();
    server.signal('SIGSTOP');
    expect(['outcome-unknown', 'unavailable']).toContain((await request(lane, lane.attempt('ada', 'k')))[0]);
    await eventually(() => expect(lastUpdate(lane)).toMatchObject({ selling: false }));
    const reserveInRedis = jest.spyOn(harness.get(StockStore), 'reserve');
    expect(await request(lane, lane.attempt('ada', 'k'))).toEqual(['unavailable']);
    expect(reserveInRedis).not.toHaveBeenCalled();
    reserveInRedis.mockRestore();
    server.signal('SIGCONT');
    await eventually(async () =>
      expect((await request(lane, lane.attempt('ada', 'k')))[0]).toMatch(/^re(served|played)$/),
    );
    expect(epochsLoaded(lane)).toEqual([1]);
    expect(await lane.counts()).toEqual({ 1: [4, 1], 2: [3, 0] });
  });
});

it('a process that knows a lane only from the list sells from it without waiting for its next round', async () => {
  const lane = await armed();
  const rounds = jest.spyOn(harness.get(LaneWatch), 'round').mockResolvedValue();
  const lanes = harness.get(LaneRegistry);
  lanes.remove(lanes.get(lane.saleId, 0)!);
  await harness.get(LaneList).request();
  const words = await request(lane, lane.attempt('ada', 'k')).finally(() => rounds.mockRestore());
  expect(words).toEqual(['reserved']);
});

it('a lane without a fault stays open during parallel checks', async () => {
  const lane = await armed();
  const fence = harness.get(Fence);
  const known = harness.get(LaneRegistry).get(lane.saleId, 0)!;
  const seen = new Set<boolean>();
  await Promise.all(
    Array.from({ length: 8 }, async () => {
      for (let round = 0; round < 50; round++) {
        await fence.check([known]);
        seen.add(known.open);
      }
    }),
  );
  expect([...seen]).toEqual([true]);
});

describe('arming', () => {
  it('a sale after a restart of Redis also loads all other lanes, with new epochs', async () => {
    const first = await armed();
    await redis.script('FLUSH');
    const second = new LaneFixture(redis, await harness.arm());
    await selling(first, 2);
    await selling(second, 2);
    expect(epochsLoaded(second)).toEqual([2]);
  });

  it('loads a lane once and reports it again, even if the message arrives twice or too late', async () => {
    const lane = await armed();
    expect(await request(lane, lane.attempt('ada', 'k'))).toEqual(['reserved']);
    const { loadedEpoch: _loadedEpoch, ...load } = harness.orderRecords.lanes[0]!;
    await harness.publisher.publish('load-lanes', { reason: 'arm', lanes: [load] });
    await eventually(() => expect(epochsLoaded(lane)).toEqual([1, 1]));
    await reconnected(() => server.restart());
    await selling(lane, 2);
    await harness.publisher.publish('load-lanes', { reason: 'arm', lanes: [load] });
    expect(await request(lane, lane.attempt('ada', 'k'))).toEqual(['replayed']);
    expect(await lane.counts()).toEqual({ 1: [4, 1], 2: [3, 0] });
  });

  it('while Redis is down reports one failure with its reason, and succeeds when Redis is up again', async () => {
    await server.kill();
    const arming = harness.arm();
    await eventually(() =>
      expect(harness.orderRecords.failures).toEqual([
        { saleId: harness.orderRecords.lanes[0]!.saleId, error: expect.stringContaining('redis') },
      ]),
    );
    await reconnected(() => server.run());
    await arming;
    expect(harness.orderRecords.failures).toHaveLength(1);
  });

  it('a sale lets another process find its lane, sell from it, and sell again after a rebuild', async () => {
    const lane = await armed();
    await harness.run({ redis: server.url });
    const sources = (epoch: number) =>
      new Set(
        harness.stockUpdates
          .filter(({ lanes }) =>
            lanes.some((each) => each.saleId === lane.saleId && each.selling && each.epoch === epoch),
          )
          .map(({ source }) => source),
      ).size;
    await eventually(() => expect(sources(1)).toBe(2));
    // The queue sends the requests to both processes in turn.
    expect(
      new Set([await request(lane, lane.attempt('ada', 'k')), await request(lane, lane.attempt('bob', 'k'))].flat()),
    ).toEqual(new Set(['reserved']));
    await reconnected(() => server.restart());
    await eventually(() => expect(sources(2)).toBe(2), 30_000);
    expect(
      new Set([await request(lane, lane.attempt('cat', 'k')), await request(lane, lane.attempt('dan', 'k'))].flat()),
    ).toEqual(new Set(['reserved']));
  });
});

/** Restarts the server, and waits until the test's connection works again. */
async function reconnected(restart: () => Promise<void>): Promise<void> {
  await restart();
  await eventually(() => redis.ping());
}
