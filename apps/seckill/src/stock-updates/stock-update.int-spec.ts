import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { hash32, type RequestOf, type Attempt, type LaneUpdate } from '@floodgate/contracts';
import { eventually, testUrl } from '@floodgate/platform/testing';
import type { Redis } from 'ioredis';
import { LaneFixture } from '../support/lane-fixture.js';
import { connectRedis } from '../support/private-redis.js';
import { SeckillHarness } from '../support/seckill-harness.js';

jest.setTimeout(60_000);

let harness: SeckillHarness;
let redis: Redis;
let lane: LaneFixture;

beforeAll(async () => {
  redis = await connectRedis(testUrl('TEST_REDIS_URL'));
  harness = await SeckillHarness.start({ redis: testUrl('TEST_REDIS_URL') });
}, 60_000);
afterAll(async () => {
  await harness.close();
  await redis.quit();
}, 60_000);

/** All messages to the gateways about the lane. */
const sent = (): LaneUpdate[] =>
  harness.stockUpdates.flatMap(({ lanes }) => lanes).filter(({ saleId }) => saleId === lane.saleId);
const request = (...attempts: Attempt[]) => harness.reserve(lane.saleId, attempts);

it('the stock update is sent again and again with the time by the clock of Redis, even if there are no lanes', async () => {
  await eventually(() => expect(harness.stockUpdates.length).toBeGreaterThan(2));
  const [first, second, third] = harness.stockUpdates.slice(-3);
  expect([second!.seq - first!.seq, third!.seq - second!.seq]).toEqual([1, 1]);
  expect(third!.atMs).toBeGreaterThan(first!.atMs);
  expect(third!.lanes).toEqual([]);
});

describe('the stock update of a lane', () => {
  beforeEach(async () => {
    lane = new LaneFixture(redis, await harness.arm());
    lane.epoch = 1;
    await eventually(() => expect(sent().at(-1)).toMatchObject({ selling: true }));
  });

  it('says which items expect leftovers, until a newer version brings them', async () => {
    const sync = { saleId: lane.saleId, lane: 0, rows: [] };
    const awaiting = { ...sync, leftovers: { version: 1, dueAtMs: { [lane.item(1)]: 7 } } };
    const items = () =>
      sent()
        .flatMap((update) => update.items)
        .filter(([itemId]) => itemId === lane.item(1));
    await harness.publisher.publish('sync-stock', awaiting);
    await eventually(() => expect(items().at(-1)).toEqual([lane.item(1), 5, 0, 7]));
    const allotments = [{ itemId: lane.item(1), version: 9, allotment: 8 }];
    await harness.publisher.publish('sync-stock', { ...sync, allotments, leftovers: { version: 2, dueAtMs: {} } });
    await harness.publisher.publish('sync-stock', awaiting);
    await eventually(() => expect(items().at(-1)).toEqual([lane.item(1), 8, 0]));
  });

  it('first contains all items, then only changed items and the newly admitted accounts', async () => {
    // The first update may leave during the load, before the lane sells.
    expect(sent().find(({ items }) => items.length > 0)).toMatchObject({
      whole: true,
      epoch: 1,
      version: 1,
      state: 'ARMED',
      items: [
        [lane.item(1), 5, 0],
        [lane.item(2), 3, 0],
      ],
      admittedFrom: 0,
      admitted: [],
    });
    await request(lane.attempt('ada', 'k', [[1, 2]]), lane.attempt('bob', 'k'));
    await eventually(() =>
      expect(sent()).toContainEqual(
        expect.objectContaining({
          whole: false,
          items: [[lane.item(1), 2, 3]],
          admittedFrom: 0,
          admitted: [hash32('ada'), hash32('bob')],
        }),
      ),
    );
    await request(lane.attempt('cat', 'k', [[2, 1]]));
    await eventually(() =>
      expect(sent()).toContainEqual(
        expect.objectContaining({
          whole: false,
          items: [[lane.item(2), 2, 1]],
          admittedFrom: 2,
          admitted: [hash32('cat')],
        }),
      ),
    );
  });

  it('is sent at once after a decision of Postgres', async () => {
    const attempt = lane.attempt('ada', 'k', [[1, 5]]);
    await request(attempt);
    await eventually(() => expect(sent()).toContainEqual(expect.objectContaining({ items: [[lane.item(1), 0, 5]] })));
    await harness.publisher.publish('sync-stock', {
      saleId: lane.saleId,
      lane: 0,
      rows: [lane.row(attempt, 1, 'paid')],
    });
    await eventually(() => expect(sent()).toContainEqual(expect.objectContaining({ items: [[lane.item(1), 0, 0]] })));
    await harness.publisher.publish('sync-stock', {
      saleId: lane.saleId,
      lane: 0,
      rows: [lane.row(attempt, 2, 'closed')],
    });
    await eventually(() => expect(sent()).toContainEqual(expect.objectContaining({ items: [[lane.item(1), 5, 0]] })));
  });

  it('is sent after a pause and after the end', async () => {
    await harness.publisher.publish('sale.changed', { saleId: lane.saleId, version: 3, state: 'PAUSED' });
    await eventually(() => expect(sent().at(-1)).toMatchObject({ state: 'PAUSED', version: 3 }));
    await harness.publisher.publish('sale.changed', { saleId: lane.saleId, version: 2, state: 'ARMED' });
    await harness.publisher.publish('sale.changed', { saleId: lane.saleId, version: 4, state: 'ENDED' });
    await eventually(() => expect(sent().at(-1)).toMatchObject({ state: 'ENDED', version: 4 }));
    expect(sent().some(({ version }) => version === 2)).toBe(false);
  });

  it('shows a new state even if the message about it was lost, because the list of lanes also contains it', async () => {
    Object.assign(harness.orderRecords.lanes.at(-1)!, { version: 7, state: 'PAUSED' });
    await eventually(() => expect(sent().at(-1)).toMatchObject({ state: 'PAUSED', version: 7 }));
  });

  it('is complete in a response to get-board', async () => {
    await request(lane.attempt('ada', 'k', [[1, 2]]));
    const { atMs, lanes } = await harness.client.request('get-board', { saleIds: [lane.saleId] });
    expect(lanes).toEqual([
      {
        saleId: lane.saleId,
        lane: 0,
        epoch: 1,
        version: 1,
        state: 'ARMED',
        selling: true,
        // When Redis was read, which may be a moment before the response.
        atMs: expect.closeTo(atMs, -5),
        whole: true,
        items: [
          [lane.item(1), 3, 2],
          [lane.item(2), 3, 0],
        ],
        admittedFrom: 0,
        admitted: [hash32('ada')],
        load: expect.stringMatching(/^1\./),
        reserved: 1,
        undecidedSinceMs: expect.any(Number),
      },
    ]);
    expect((await harness.client.request('get-board', { saleIds: null })).lanes.map(({ saleId }) => saleId)).toContain(
      lane.saleId,
    );
    expect((await harness.client.request('get-board', { saleIds: ['nosuchsale'] })).lanes).toEqual([]);
  });

  it('leaves out of a response the admissions that the asker has', async () => {
    await request(lane.attempt('ada', 'k'), lane.attempt('bob', 'k'));
    const { saleId } = lane;
    const get = async (known?: RequestOf<'get-board'>['known']) =>
      (await harness.client.request('get-board', { saleIds: [saleId], known })).lanes[0]!;
    const { load = '' } = await get();
    const [ada, bob] = ['ada', 'bob'].map(hash32);
    for (const [known, from, admitted] of [
      [[{ saleId, lane: 0, load, admitted: 1 }], 1, [bob]],
      [[{ saleId, lane: 0, load, admitted: 9 }], 2, []],
      [[{ saleId, lane: 1, load, admitted: 1 }], 0, [ada, bob]],
      [[{ saleId, lane: 0, load: 'another', admitted: 1 }], 0, [ada, bob]],
      ['all', 2, []],
    ] as const)
      expect(await get(known as RequestOf<'get-board'>['known'])).toMatchObject({ admittedFrom: from, admitted });
  });

  it('agrees with the records that the audit and buyers read', async () => {
    const attempt = lane.attempt('ada', 'k', [[1, 2]], { ipHash: 'a1' });
    await request(attempt);
    const row = {
      rid: attempt.rid,
      accountId: 'ada',
      ipHash: 'a1',
      items: [{ itemId: lane.item(1), quantity: 2 }],
      number: 1,
      reservedAtMs: expect.any(Number),
      version: 0,
      holds: true,
    };
    expect(await harness.client.request('find-reservation', { rid: attempt.rid })).toEqual({
      found: { ...row, lane: 0 },
      sure: true,
    });
    expect(await harness.client.request('find-reservation', { rid: lane.attempt('bob', 'k').rid })).toEqual({
      found: null,
      sure: true,
    });
    expect(
      await harness.client.request('find-reservation', { rid: new LaneFixture(redis).attempt('bob', 'k').rid }),
    ).toEqual({ found: null, sure: true });
    const rids = [lane.attempt('bob', 'k').rid, attempt.rid];
    expect(await harness.client.request('find-reservations', { rids })).toEqual({
      all: [
        { found: null, sure: true },
        { found: { ...row, lane: 0 }, sure: true },
      ],
    });
    expect(await harness.client.request('list-holds', { saleId: lane.saleId, lane: 0, cursor: '' })).toEqual({
      ok: true,
      value: { rows: [{ ...row, settled: false }], cursor: null },
    });
    await eventually(async () =>
      expect(await harness.client.request('audit-lane', { saleId: lane.saleId, lane: 0 })).toEqual({
        ok: true,
        value: {
          epoch: 1,
          selling: true,
          mayAdmit: true,
          relayLength: 0,
          reservations: 1,
          stock: [
            { itemId: lane.item(1), available: 3, unsettled: 2 },
            { itemId: lane.item(2), available: 3, unsettled: 0 },
          ],
        },
      }),
    );
    expect(await harness.client.request('count-free-units', { saleIds: [lane.saleId, 'nosuchsale'] })).toEqual({
      ok: true,
      value: [{ saleId: lane.saleId, units: 6 }],
    });
    expect(await harness.client.request('audit-lane', { saleId: 'nosuchsale', lane: 0 })).toMatchObject({
      ok: false,
      code: 'SALE_NOT_FOUND',
    });
  });
});
