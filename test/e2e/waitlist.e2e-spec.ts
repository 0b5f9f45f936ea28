import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { inTime } from '../support/in-time.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

describe('promise: units that come back reach the people who wished for them first', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(() => platform?.stop());

  const waitlist = (buyer: Buyer, method: string, saleId: string, body?: object) =>
    api.call(method, `/v1/sales/${saleId}/wishes`, { token: buyer.token, ...(body ? { body } : {}) });
  const joinWaitlist = (buyer: Buyer, sale: Sale, quantity = 1) =>
    waitlist(buyer, 'POST', sale.id, { items: [{ itemId: sale.items[0]!.id, quantity }] });
  type Sale = Awaited<ReturnType<Api['armedSale']>>;

  /** A sale with a list, and the buyers who have reserved all of its units. */
  async function soldOut(quota: number, changes: object = {}): Promise<{ sale: Sale; first: [Buyer, string][] }> {
    const sale = await api.armedSale([{ quota }], { returns: 'list', ...changes });
    const first = await Promise.all(
      Array.from({ length: quota }, async (): Promise<[Buyer, string]> => {
        const buyer = api.buyer();
        const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
        const { reservationId } = expectStatus(202, await buyer.reserve(sale.id, items));
        await buyer.until(reservationId, ['ORDERED']);
        return [buyer, reservationId];
      }),
    );
    await eventually(async () =>
      expect((await api.call('GET', `/v1/sales/${sale.id}`)).body.items[0].remaining).toBe(0),
    );
    return { sale, first };
  }

  it('2 units come back while 4 people wait for one: the first 2 get them, and nothing comes twice', async () => {
    const { sale, first } = await soldOut(2, { limits: { perAccount: 1 } });
    const late = Array.from({ length: 4 }, () => api.buyer());
    // One after the other, because the sequence counts.
    for (const [index, buyer] of late.entries())
      expect(expectStatus(200, await joinWaitlist(buyer, sale))).toMatchObject({ state: 'WAITING', place: index + 1 });
    for (const [buyer, id] of first) expectStatus(202, await buyer.cancel(id));
    const served = await Promise.all(
      late.map(async (buyer) => expectStatus(200, await waitlist(buyer, 'GET', sale.id))),
    );
    expect(served.map(({ state }) => state)).toEqual(['SERVED', 'SERVED', 'WAITING', 'WAITING']);
    expect(served.map(({ place }) => place)).toEqual([null, null, 1, 2]);
    for (const [index, { reservationId, receipt }] of served.slice(0, 2).entries()) {
      expect(receipt).toMatch(/^rc1\./);
      await late[index]!.pay(reservationId);
    }
    await eventually(
      async () =>
        expect(await api.audit(sale.id)).toMatchObject({
          verdict: 'clean',
          items: [{ sold: 2, held: 0, available: 0, redisAvailable: 0 }],
        }),
      { timeoutMs: 60_000 },
    );
  });

  it('with a waiting line, the lower number comes first although it joins last, and buyers learn how far the line came', async () => {
    const buyers = Array.from({ length: 3 }, () => api.buyer());
    const [first, second, third] = buyers as [Buyer, Buyer, Buyer];
    // The time of the draw is over, so the numbers follow the order of joining.
    const { sale, entryToken } = await inTime(async (byMs) => {
      const armed = await api.armedSale([{ quota: 1 }], { returns: 'list', opensAt: new Date(byMs).toISOString() });
      const tokens: string[] = [];
      for (const { token } of buyers) {
        const joined = await api.call('POST', `/v1/sales/${armed.id}/entry-token`, { token, body: { join: true } });
        tokens.push(expectStatus(200, joined).token);
      }
      return { sale: armed, entryToken: tokens[0]! };
    });
    const itemId = sale.items[0]!.id;
    const items = [{ itemId, quantity: 1 }];
    const { reservationId } = await eventually(
      async () => expectStatus(202, await first.reserve(sale.id, items, { entryToken })),
      { timeoutMs: 60_000 },
    );
    await first.until(reservationId, ['ORDERED']);
    const placeOf = (buyer: Buyer, more = {}) =>
      eventually(async () => expectStatus(200, await waitlist(buyer, 'POST', sale.id, { items, ...more })).place);
    expect([await placeOf(third), await placeOf(second), await placeOf(first, { entryToken })]).toEqual([1, 1, 3]);
    expectStatus(202, await first.cancel(reservationId));
    await eventually(async () => expect((await waitlist(second, 'GET', sale.id)).body.state).toBe('SERVED'));
    await eventually(async () =>
      expect((await api.call('GET', `/v1/sales/${sale.id}/explain`, { token: third.token })).body).toMatchObject({
        lastPlaces: [{ itemId, number: 1 }],
      }),
    );
  });

  it('refuses a waitlist entry with the reason, and keeps one for each account', async () => {
    const { sale, first } = await soldOut(2, { limits: { perAccount: 1 } });
    const ann = api.buyer();
    const bob = api.buyer();
    const codeOf = async (response: ReturnType<typeof joinWaitlist>) => (await response).body.code;
    expect(await codeOf(joinWaitlist(first[0]![0], sale))).toBe('LIMIT_REACHED');
    expect(await codeOf(joinWaitlist(ann, sale, 2))).toBe('LIMIT_REACHED');
    const other = { ...sale, items: [{ id: `${sale.id}-9`, skuId: '' }] };
    expect(await codeOf(joinWaitlist(ann, other))).toBe('ITEM_NOT_FOUND');
    const guest = await api.armedSale([{ quota: 1 }], { returns: 'list', audience: { accounts: ['somebody'] } });
    expect(await codeOf(joinWaitlist(ann, guest))).toBe('NOT_ELIGIBLE');
    const blocked = api.buyer();
    expectStatus(200, await api.admin('operator', 'PUT', `/block-list/${blocked.accountId}`, { reason: 'resells' }));
    expect(await codeOf(joinWaitlist(blocked, sale))).toBe('BUYER_BLOCKED');

    for (const buyer of [ann, bob, ann]) expectStatus(200, await joinWaitlist(buyer, sale));
    expect(expectStatus(200, await waitlist(bob, 'GET', sale.id)).place).toBe(2);
    expectStatus(204, await waitlist(ann, 'DELETE', sale.id));
    expect((await waitlist(ann, 'GET', sale.id)).body.code).toBe('NOT_FOUND');
    // An account that is blocked later loses its place.
    expectStatus(200, await api.admin('operator', 'PUT', `/block-list/${bob.accountId}`, { reason: randomUUID() }));
    await eventually(async () => expect((await waitlist(bob, 'GET', sale.id)).body.code).toBe('NOT_FOUND'));
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${sale.id}/close`));
    await eventually(async () => expect(await codeOf(joinWaitlist(ann, sale))).toBe('SALE_ENDED'));
  });
});
