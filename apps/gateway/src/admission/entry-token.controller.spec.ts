import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { LaneUpdate, SaleDocument } from '@floodgate/contracts';
import { callOperation, type Given } from '../testing/contract.js';
import { aLane, aSale, bearer, hour, startBuyersGateway, type Gateway } from '../testing/gateway-fixture.js';
import { FakeClient } from '../testing/fake.client.js';

let gateway: Gateway;

beforeEach(async () => {
  gateway = await startBuyersGateway(
    new FakeClient().on('get-sale', () => ({ ok: false, code: 'NOT_FOUND', detail: '' })),
  );
});
afterEach(() => gateway.close());

function request(sale: SaleDocument, lane: Partial<LaneUpdate> | null = {}, given: Given = {}) {
  gateway.catalogue.approved(sale);
  gateway.saleCache.applyWhole(
    { atMs: Date.now(), lanes: lane ? [aLane(sale, lane)] : [] },
    gateway.saleCache.gapCount,
  );
  return callOperation(gateway.app, 'createEntryToken', {
    path: { saleId: sale.saleId },
    headers: bearer('buyer-1', 'buyer'),
    ...given,
  });
}

describe('an entry token', () => {
  it('is issued for two minutes while the sale is open, even if it is sold out', async () => {
    const got = await request(
      aSale(),
      {
        items: [
          ['Sale000001-1', 0, 0],
          ['Sale000001-2', 0, 0],
        ],
      },
      { body: {} },
    );
    expect(got.status).toBe(200);
    expect(gateway.entryTokens.check(got.json.token, 'Sale000001', 'buyer-1', Date.now())).toBe('valid');
    expect(Date.parse(got.json.expiresAt) - gateway.clock.nowOrLocalMs()).toBe(120_000);
  });

  it('is issued at the opening if it was requested a moment before', async () => {
    const opensAtMs = Date.now() + 40;
    const got = await request(aSale({ opensAtMs }));
    expect([got.status, Date.now() >= opensAtMs - 1]).toEqual([200, true]);
  });

  it('expires when the sale ends', async () => {
    const closesAtMs = Date.now() + 60_000;
    expect(Date.parse((await request(aSale({ closesAtMs }))).json.expiresAt)).toBe(closesAtMs);
  });

  it.each<[string, () => SaleDocument, Partial<LaneUpdate> | null, number, string]>([
    [
      'not armed and not open',
      () => aSale({ state: 'APPROVED', opensAtMs: Date.now() + hour }),
      null,
      425,
      'SALE_NOT_OPEN',
    ],
    ['not open', () => aSale({ opensAtMs: Date.now() + hour }), {}, 425, 'SALE_NOT_OPEN'],
    ['paused', () => aSale({ state: 'PAUSED' }), {}, 409, 'SALE_PAUSED'],
    ['closed', () => aSale({ state: 'ENDED' }), {}, 409, 'SALE_ENDED'],
    ['past its end', () => aSale({ closesAtMs: Date.now() - 1_000 }), {}, 409, 'SALE_ENDED'],
    ['withdrawn', () => aSale({ state: 'WITHDRAWN' }), null, 409, 'SALE_ENDED'],
    ['late in being armed', () => aSale({ state: 'APPROVED' }), null, 503, 'UNAVAILABLE'],
    ['being rebuilt', () => aSale(), { selling: false }, 503, 'UNAVAILABLE'],
    ['without a broadcast for 3 s', () => aSale(), { atMs: Date.now() - 4_000 }, 503, 'UNAVAILABLE'],
  ])('is not issued for a sale that is %s', async (_, sale, lane, status, code) => {
    const got = await request(sale(), lane);
    expect([got.status, got.json.code]).toEqual([status, code]);
  });

  it('is not issued for a sale that does not exist', async () => {
    expect((await request(aSale(), {}, { path: { saleId: 'Unknown' } })).json.code).toBe('SALE_NOT_FOUND');
  });
});
