import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Api, expectStatus, nextPoll } from '../support/api.js';
import { inTime } from '../support/in-time.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

describe('promise: nothing is sold before a sale opens or after it ends', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(() => platform?.stop());

  const nowMs = async () => Date.parse((await api.call('GET', '/v1/time')).body.now);

  it('a sale opens and ends at the exact millisecond of the platform clock', async () => {
    const buyer = api.buyer();
    const responses: { sentMs: number; respondedMs: number; code?: string; decidedMs: number }[] = [];
    const attempt = async ({ id, items }: { id: string; items: { id: string }[] }, entryToken: string) => {
      const sentMs = await nowMs();
      const { body } = await buyer.reserve(id, [{ itemId: items[0]!.id, quantity: 1 }], { entryToken });
      responses.push({ sentMs, respondedMs: await nowMs(), code: body.code, decidedMs: Date.parse(body.judgedAt) });
    };
    const { sale, opensAtMs, closesAtMs, entryToken } = await inTime(async (byMs) => {
      // The sale opens half-way. It must refuse one attempt as too early and accept one before it ends.
      const times = { opensAtMs: Math.round((Date.now() + byMs) / 2), closesAtMs: byMs };
      const armed = await api.armedSale([{ quota: 1000 }], {
        opensAt: new Date(times.opensAtMs).toISOString(),
        closesAt: new Date(times.closesAtMs).toISOString(),
      });
      responses.length = 0;
      let token = 'none-yet';
      const has = (wanted?: string): boolean => responses.some(({ code }) => code === wanted);
      while (Date.now() < byMs && !(has('SALE_NOT_OPEN') && has(undefined))) {
        const given = await api.call('POST', `/v1/sales/${armed.id}/entry-token`, { token: buyer.token });
        if (given.status === 200) token = given.body.token;
        await attempt(armed, token);
        await nextPoll();
      }
      return { sale: armed, ...times, entryToken: token };
    });
    while (responses.at(-1)!.sentMs < closesAtMs) await nextPoll().then(() => attempt(sale, entryToken));

    const accepted = responses.filter(({ code }) => code === undefined).map(({ decidedMs }) => decidedMs);
    expect(accepted.length).toBeGreaterThan(0);
    expect(accepted.filter((ms) => !(ms >= opensAtMs && ms < closesAtMs))).toEqual([]);
    expect(responses.filter(({ code, sentMs }) => code === 'SALE_NOT_OPEN' && sentMs >= opensAtMs)).toEqual([]);
    expect(responses.filter(({ code, respondedMs }) => code === 'SALE_ENDED' && respondedMs < closesAtMs)).toEqual([]);
    expect(responses.at(-1)!.code).toBe('SALE_ENDED');
    expect(expectStatus(200, await api.admin('merchant', 'GET', `/sales/${sale.id}`)).state).toBe('ENDED');
  });

  it('an unpaid order can still be paid after the sale was closed', async () => {
    const sale = await api.armedSale([{ quota: 1 }]);
    const buyer = api.buyer();
    const { reservationId } = expectStatus(
      202,
      await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]),
    );
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${sale.id}/close`));
    await buyer.until(reservationId, ['ORDERED']);
    expect(await buyer.pay(reservationId)).toMatchObject({ state: 'PAID' });
  });
});
