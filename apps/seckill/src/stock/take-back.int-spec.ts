import { describe, expect, it } from '@jest/globals';
import { stockAccount, type SyncRow } from '@floodgate/contracts';
import { lane, redis } from '../support/test-lane.js';
import type { ReserveAttempt } from './stock.store.js';

const operator = (key: string, quantity: number, item = 1): ReserveAttempt => ({
  ...lane.attempt('operator', key),
  accountId: stockAccount,
  gate: 'operator',
  items: `${lane.item(item)}:${quantity}`,
});
/** The row that Postgres sends after it has booked the units. The units are then released. */
const recorded = (attempt: ReserveAttempt, quantity: number, item = 1): SyncRow => ({
  rid: attempt.rid,
  accountId: stockAccount,
  ipHash: '',
  items: [{ itemId: lane.item(item), quantity }],
  number: 1,
  reservedAtMs: 1,
  version: 1,
  holds: false,
  settled: true,
});
const allotment = (units: number, version: number, item = 1) => ({
  itemId: lane.item(item),
  allotment: units,
  version,
});
const items = (allotted: number, version = 1) => ({
  items: [1, 2].map((item) => ({
    itemId: lane.item(item),
    allotment: allotted,
    allotmentVersion: version,
    perAccount: item === 1 ? 1 : null,
  })),
});

describe('an operator who takes units out of sale', () => {
  it('gets all requested units or none, and buyers cannot get these units', async () => {
    await lane.load(items(5));
    expect(
      await lane.words(lane.attempt('ada', 'k'), operator('a', 5), operator('b', 4), lane.attempt('bob', 'k')),
    ).toEqual(['reserved', 'sold-out', 'reserved', 'sold-out']);
    expect(await lane.counts()).toMatchObject({ 1: [0, 5] });
  });

  it('can take thousands of units, because the limits for buyers do not apply', async () => {
    await lane.load({ ...items(9_000), perAccount: 1, perIp: 1 });
    expect(
      await lane.words(operator('a', 5_000), operator('b', 3_000), {
        ...lane.attempt('eve', 'k'),
        items: `${lane.item(1)}:5000`,
      }),
    ).toEqual(['reserved', 'reserved', 'malformed']);
    expect(await lane.counts()).toMatchObject({ 1: [1_000, 8_000] });
  });

  it.each([
    ['paused', { state: 'PAUSED' as const }, 'reserved', 'paused'],
    ['before the opening', { opensAtMs: Date.now() + 3_600_000 }, 'reserved', 'not-open'],
    ['after the close', { closesAtMs: Date.now() - 1 }, 'ended', 'ended'],
    ['ended', { state: 'ENDED' as const }, 'ended', 'ended'],
    ['withdrawn', { state: 'WITHDRAWN' as const }, 'ended', 'ended'],
  ])(
    'can take units before the opening and during a pause, but not after the end: %s',
    async (_, change, operators, buyers) => {
      await lane.load({ ...items(5), ...change });
      expect(await lane.words(operator('a', 2), lane.attempt('ada', 'k'))).toEqual([operators, buyers]);
    },
  );

  it('takes the units only once if the request is repeated, and the same id with another quantity is refused', async () => {
    await lane.load(items(5));
    expect(await lane.words(operator('a', 2), operator('a', 2))).toEqual(['reserved', 'replayed']);
    expect(await lane.words(operator('a', 2), operator('a', 3))).toEqual(['replayed', 'key-reused']);
    expect(await lane.counts()).toMatchObject({ 1: [3, 2] });
  });

  it.each(['0', '-1', '1e3', '01', '2147483648', 'nan', '1.5', ''])(
    'cannot take the quantity "%s"',
    async (quantity) => {
      await lane.load(items(5));
      expect(await lane.words({ ...operator('a', 1), items: `${lane.item(1)}:${quantity}` })).toEqual(['malformed']);
      expect(await lane.counts()).toMatchObject({ 1: [5, 0] });
    },
  );

  it('causes one call that releases the units and reduces the allotment, so that buyers can never get them', async () => {
    await lane.load(items(5));
    const taken = operator('a', 2);
    await lane.words(taken);
    expect(await lane.stock.sync(lane.keys, [recorded(taken, 2)], [allotment(3, 2)])).toMatchObject({
      word: 'synced',
      applied: 1,
      restocked: 1,
    });
    expect(await lane.counts()).toMatchObject({ 1: [3, 0] });
    expect(await lane.stock.sync(lane.keys, [recorded(taken, 2)], [allotment(3, 2)])).toMatchObject({
      applied: 0,
      restocked: 0,
    });
    expect(await lane.counts()).toMatchObject({ 1: [3, 0] });
  });
});

describe('an allotment', () => {
  it('changes the free units by the difference, and only if its version is newer', async () => {
    await lane.load({ ...items(5), perAccount: 9 });
    await lane.words(lane.attempt('ada', 'k', [[1, 1]]));
    for (const change of [allotment(7, 2), allotment(7, 2), allotment(9, 4), allotment(8, 3)])
      await lane.stock.sync(lane.keys, [], [change]);
    expect(await lane.counts()).toMatchObject({ 1: [8, 1], 2: [5, 0] });
  });

  it('that arrives after a later one changes nothing', async () => {
    await lane.load(items(5));
    const taken = operator('a', 2);
    await lane.words(taken);
    await lane.stock.sync(lane.keys, [], [allotment(13, 3)]);
    expect(await lane.counts()).toMatchObject({ 1: [11, 2] });
    await lane.stock.sync(lane.keys, [recorded(taken, 2)], [allotment(3, 2)]);
    expect(await lane.counts()).toMatchObject({ 1: [13, 0] });
  });

  it('is not replaced by a load that was sent before it', async () => {
    await lane.load(items(5));
    await lane.stock.sync(lane.keys, [], [allotment(8, 2)]);
    await lane.load(items(5));
    expect(await lane.counts()).toMatchObject({ 1: [8, 0], 2: [5, 0] });
    await lane.load(items(9, 3));
    expect(await lane.counts()).toMatchObject({ 1: [9, 0] });
  });

  it('changes nothing if Redis has lost the earlier allotment, and the lane must be loaded again', async () => {
    await lane.load(items(5));
    const taken = operator('a', 2);
    await lane.words(taken);
    await redis.del(lane.keys.allotment);
    const before = await lane.everything();
    expect(await lane.stock.sync(lane.keys, [recorded(taken, 2)], [allotment(3, 2)])).toMatchObject({
      word: 'allotment-unknown',
      applied: 0,
    });
    expect(await lane.everything()).toEqual(before);
  });

  it('in a load already excludes the units that an operator took back, so they are subtracted only once', async () => {
    await lane.load(items(5));
    const taken = operator('a', 2);
    await lane.words(taken);
    await lane.load(items(3, 2), [recorded(taken, 2)]);
    expect(await lane.counts()).toMatchObject({ 1: [3, 0] });
  });

  it('of a lane that Redis does not have changes nothing, because a load writes it', async () => {
    expect(await lane.stock.sync(lane.keys, [], [allotment(3, 2)])).toMatchObject({ word: 'no-lane' });
  });
});
