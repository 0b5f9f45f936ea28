import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { LaneUpdate, SaleDocument } from '@floodgate/contracts';
import type { Given } from '../testing/contract.js';
import { aLane, aSale, bearer, hour, startBuyersGateway } from '../testing/gateway-fixture.js';
import { buyerHash, codeOf, ReservationFixture } from '../testing/reservation-fixture.js';

let test: ReservationFixture;
beforeEach(async () => {
  test = await ReservationFixture.start(startBuyersGateway);
});
afterEach(() => test.gateway.close());

const asStranger = () => ({ headers: bearer('stranger', 'buyer') });

describe('an early refusal', () => {
  const anonymous: Given = { headers: { authorization: '', 'idempotency-key': '' }, body: '{"broken' };
  const upcoming = () => aSale({ opensAtMs: Date.now() + hour, closesAtMs: Date.now() + 2 * hour });
  const over = () => aSale({ opensAtMs: Date.now() - 2 * hour, closesAtMs: Date.now() - hour });
  const empty: Partial<LaneUpdate> = {
    items: [
      ['Sale000001-1', 0, 0],
      ['Sale000001-2', -1, 3],
    ],
  };

  it.each<[string, () => SaleDocument, Partial<LaneUpdate>, number, string, object]>([
    ['not open yet', upcoming, {}, 425, 'SALE_NOT_OPEN', {}],
    ['over by the clock', over, {}, 409, 'SALE_ENDED', {}],
    ['paused', () => aSale({ state: 'PAUSED' }), {}, 409, 'SALE_PAUSED', {}],
    ['closed', () => aSale({ state: 'ENDED' }), {}, 409, 'SALE_ENDED', {}],
    ['withdrawn', () => aSale({ state: 'WITHDRAWN' }), {}, 409, 'SALE_ENDED', {}],
    [
      'paused in Redis, before promotion says so',
      () => aSale(),
      { version: 9, state: 'PAUSED' },
      409,
      'SALE_PAUSED',
      {},
    ],
    ['sold out', () => aSale(), empty, 409, 'SOLD_OUT', { remaining: 0, mayReturn: true }],
  ])('is given for a sale that is %s, before token and body are read', async (_, sale, lane, status, code, extra) => {
    const published = test.publish(sale(), lane);
    const got = await test.reserve(published, anonymous);
    expect(codeOf(got)).toEqual([status, code]);
    expect(got.json).toMatchObject(extra);
    expect(test.client.count('reserve')).toBe(0);
  });

  it('is never given to an account that was admitted, because its request may be a replay', async () => {
    for (const sale of [over(), aSale({ state: 'WITHDRAWN' }), aSale()]) {
      test.publish({ ...sale, saleId: 'Sale000001' }, { ...empty, admitted: [buyerHash] });
      test.decide({ word: 'replayed', number: 1, reservedAtMs: 1 });
      expect((await test.reserve(sale)).status).toBe(202);
    }
  });

  it.each<[string, () => SaleDocument, Partial<LaneUpdate>]>([
    ['while Redis is rebuilt', () => aSale(), { ...empty, selling: false }],
    [
      'from a reading before the pause, which lacks the last admitted accounts',
      () => aSale({ state: 'PAUSED', version: 5 }),
      { ...empty, version: 4, state: 'ARMED' },
    ],
    ['from a board older than 3 s', () => aSale(), { ...empty, atMs: Date.now() - 3_100 }],
  ])('is not given %s', async (_, sale, lane) => {
    const published = test.publish(sale(), lane);
    test.decide({ word: 'reserved', number: 1, reservedAtMs: 1 });
    expect((await test.reserve(published)).status).toBe(202);
  });

  it('is not given from a reading before the end', async () => {
    const closesAtMs = Date.now() - 500;
    const sale = test.publish(aSale({ closesAtMs }), { ...empty, atMs: closesAtMs - 100 });
    test.decide({ word: 'reserved', number: 1, reservedAtMs: 1 });
    expect((await test.reserve(sale)).status).toBe(202);
  });

  it.each([
    ['opensAtMs', -50],
    ['opensAtMs', 50],
    ['closesAtMs', -50],
    ['closesAtMs', 50],
  ] as const)('is not given at %s %i ms: only Redis knows whether the sale is open', async (boundary, offsetMs) => {
    const atMs = Date.now();
    const sale = test.publish(aSale({ [boundary]: atMs - offsetMs }), empty);
    test.gateway.clock.nowMs = () => atMs;
    test.decide({ word: 'reserved', number: 1, reservedAtMs: 1 });
    expect((await test.reserve(sale)).status).toBe(202);
    test.gateway.clock.nowMs = () => atMs + Math.sign(offsetMs);
    expect((await test.reserve(sale, asStranger())).status).toBe(
      409 + 16 * Number(boundary === 'opensAtMs' && offsetMs < 0),
    );
  });

  it('is not given after a missed broadcast until the whole stock update was received', async () => {
    const sale = test.publish(aSale(), empty);
    expect(codeOf(await test.reserve(sale))).toEqual([409, 'SOLD_OUT']);
    test.gateway.saleCache.apply({
      source: 'seckill',
      seq: 7,
      atMs: Date.now(),
      lanes: [{ ...aLane(sale, empty), whole: false }],
    });
    test.decide({ word: 'reserved', number: 1, reservedAtMs: 1 });
    expect((await test.reserve(sale)).status).toBe(202);
    test.publish(sale, empty);
    expect(codeOf(await test.reserve(sale, asStranger()))).toEqual([409, 'SOLD_OUT']);
  });

  it('is given for one sold-out item, to an authenticated account that was never admitted', async () => {
    const items = [
      ['Sale000001-1', 0, 1],
      ['Sale000001-2', 3, 0],
    ] as [string, number, number][];
    const sale = test.publish(aSale(), { items });
    const got = await test.reserve(sale);
    expect(codeOf(got)).toEqual([409, 'SOLD_OUT']);
    expect(got.json).toMatchObject({ itemId: 'Sale000001-1', remaining: 0, mayReturn: true });
    test.decide({ word: 'limit-reached', scope: 'sale', limit: 2 });
    test.publish(sale, { items, admitted: [buyerHash] });
    expect(codeOf(await test.reserve(sale))).toEqual([409, 'LIMIT_REACHED']);
    test.publish({ ...sale, saleId: 'Sale000003' }, { items: [['Sale000003-1', 1, 0]] });
  });

  it('is not given while another lane has units: seckill transfers them', async () => {
    const sale = test.publish(aSale({ lanes: 2 }), null);
    const stockUpdate = (units: number) =>
      test.gateway.saleCache.applyWhole(
        {
          atMs: Date.now(),
          lanes: [0, 1].map((lane) =>
            aLane(sale, {
              lane,
              items: [
                ['Sale000001-1', lane * units, 0],
                ['Sale000001-2', 3, 0],
              ],
            }),
          ),
        },
        test.gateway.saleCache.gapCount,
      );
    test.decide({ word: 'reserved', number: 1, reservedAtMs: 1 });
    stockUpdate(1);
    expect((await test.reserve(sale)).status).toBe(202);
    stockUpdate(0);
    expect(codeOf(await test.reserve(sale, { headers: bearer('another', 'buyer') }))).toEqual([409, 'SOLD_OUT']);
  });

  it('does not hide that an item does not exist', async () => {
    const sale = test.publish(aSale(), {
      items: [
        ['Sale000001-1', 1, 0],
        ['Sale000001-2', 0, 0],
      ],
    });
    test.decide({ word: 'item-not-found', itemId: 'Sale000001-9' });
    const body = {
      entryToken: test.entryToken(sale.saleId),
      items: [{ itemId: 'Sale000001-9', quantity: 1 }],
    };
    expect(codeOf(await test.reserve(sale, { body }))).toEqual([404, 'ITEM_NOT_FOUND']);
  });
});
