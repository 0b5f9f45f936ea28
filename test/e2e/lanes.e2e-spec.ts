import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Redis } from 'ioredis';
import { Api, untilServed, type ApiResponse, type Buyer } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

const units = 400;

describe('promise: a sale in several lanes works like one with a single lane', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(() => platform?.stop());

  const lanesOf = async (saleId: string): Promise<number> => {
    const redis = new Redis(platform.run.redis.url);
    try {
      return Number(await redis.hget(`{${saleId}:3}:sale`, 'lanes'));
    } finally {
      redis.disconnect();
    }
  };

  it('sells every unit exactly once, including the last one, whichever lane a buyer is in', async () => {
    const sale = await api.armedSale([{ quota: units }], { limits: { perAccount: 1 } });
    expect(await lanesOf(sale.id)).toBe(4);
    const reported: ApiResponse[] = [];
    await Promise.all(
      Array.from({ length: 50 }, async () => {
        for (let turn = 0; turn < 10; turn++) reported.push(await buy(api.buyer(), sale.id, sale.items[0]!.id));
      }),
    );
    const won = reported.filter(({ status }) => status === 202);
    expect(won).toHaveLength(units);
    expect(new Set(won.map(({ body }) => body.number)).size).toBe(units);
    expect(
      new Set(reported.filter(({ status }) => status !== 202).map(({ body }) => `${body.code} ${body.remaining}`)),
    ).toEqual(new Set(['SOLD_OUT 0']));
    await eventually(async () =>
      expect(await api.audit(sale.id)).toMatchObject({
        verdict: 'clean',
        oversold: 0,
        lost: 0,
        duplicated: 0,
        unexplained: 0,
        redisEqualsPostgres: true,
        findings: [],
        items: [{ quota: units, available: 0, held: units, redisAvailable: 0 }],
      }),
    );
  });

  it('gives one pair to 100 accounts of one mailbox that race for a shoe in eight sizes with a limit of one', async () => {
    const sizes = Array.from({ length: 8 }, (_, at) => [{ name: 'Size', value: String(39 + at) }]);
    const sale = await api.armedSale(
      sizes.map((options) => ({ quota: units, product: 'Runner', options, productLimit: 1 })),
    );
    expect(await lanesOf(sale.id)).toBe(4);
    const names = ['annlee', 'Ann.Lee', 'a.n.n.lee', 'ANNLEE'];
    const accounts = Array.from(
      { length: 100 },
      (_, at) => `${names[at % 4]}+${at}@${at % 3 ? 'gmail' : 'googlemail'}.com`,
    );
    const race = (accountIds: string[]): Promise<ApiResponse[]> =>
      Promise.all(accountIds.map((accountId, at) => buy(api.buyer(accountId), sale.id, sale.items[at % 8]!.id)));
    const results = (await race(accounts)).map(({ status, body }) => (status === 202 ? 'won' : String(body.code)));
    expect(results.toSorted()).toEqual([...Array.from({ length: 99 }, () => 'LIMIT_REACHED'), 'won']);
    expect(await race(['annlea@gmail.com', 'ann.lee@shop.example'])).toMatchObject([{ status: 202 }, { status: 202 }]);
    await eventually(async () => expect(await api.audit(sale.id)).toMatchObject({ verdict: 'clean' }));
  });

  it('removes units from the sale in one request, although no single lane has so many', async () => {
    const sale = await api.armedSale([{ quota: units }]);
    const itemId = sale.items[0]!.id;
    // Redis has three seconds to hold the units. After a 503, clients repeat the request with its key.
    const change = (delta: number, key = randomUUID()) =>
      untilServed(() => {
        const token = api.as('o-test', 'operator');
        const path = `/v1/admin/sales/${sale.id}/items/${itemId}/stock`;
        return api.call('POST', path, { token, key, body: { delta, reason: 'test' } });
      });
    expect((await change(-units - 1)).body).toMatchObject({ code: 'INSUFFICIENT_STOCK', available: units });
    expect((await change(-units + 10)).body).toMatchObject({ quota: 10 });
    await eventually(async () =>
      expect(await api.audit(sale.id)).toMatchObject({
        verdict: 'clean',
        items: [{ quota: 10, available: 10, redisAvailable: 10 }],
      }),
    );
  });
});

const buy = (buyer: Buyer, saleId: string, itemId: string): Promise<ApiResponse> =>
  buyer.reserveUntilDecided(saleId, [{ itemId, quantity: 1 }]);
