import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { drawKey, drawnNumber, seedHash } from '@floodgate/contracts';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { inTime } from '../support/in-time.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

describe('promise: waiting buyers are served one after another, in the order of the draw', () => {
  let platform: Platform;
  let api: Api;
  const setDraw = (value: number) => api.admin('operator', 'PUT', '/switches/line.draw-seconds', { value });
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
    expectStatus(200, await setDraw(1));
  });
  afterAll(async () => {
    await setDraw(60);
    await platform?.stop();
  });

  it('buyers join before the opening, get their numbers in the draw, and are called for all units, also for one that returns', async () => {
    const enterPath = (id: string): string => `/v1/sales/${id}/entry-token`;
    const lineOf = async (id: string) => expectStatus(200, await api.call('GET', `/v1/sales/${id}/line`));
    const { sale, before, buyers, withoutJoining } = await inTime(async (drawAtMs) => {
      const armed = await api.armedSale([{ quota: 4 }], { opensAt: new Date(drawAtMs + 1_000).toISOString() });
      const join = async (buyer: Buyer) => {
        const response = await api.call('POST', enterPath(armed.id), { token: buyer.token, body: { join: true } });
        const { token, line } = expectStatus(200, response);
        return { buyer, token, ...line };
      };
      return {
        sale: armed,
        before: await lineOf(armed.id),
        buyers: await Promise.all(Array.from({ length: 6 }, () => join(api.buyer()))),
        withoutJoining: await api.call('POST', enterPath(armed.id), { token: api.buyer().token }),
      };
    });
    expect([before.state, withoutJoining.body.code]).toEqual(['none', 'SALE_NOT_OPEN']);
    expect(buyers.map(({ number }) => number)).toEqual(buyers.map(() => null));
    const enter = enterPath(sale.id);
    const look = () => lineOf(sale.id);

    const { draw } = await eventually(
      async () => {
        const line = await look();
        expect(line.draw).not.toBeNull();
        return line;
      },
      { timeoutMs: 90_000 },
    );
    expect(draw).toMatchObject({ joined: 6, key: drawKey(draw.seed, draw) });
    expect(seedHash(draw.seed)).toBe(before.seedHash);

    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const responses = await Promise.all(
      buyers.map(async ({ buyer, token, pseudonym }) => {
        const again = await eventually(async () =>
          expectStatus(200, await api.call('POST', enter, { token: buyer.token, body: { join: true } })),
        );
        if (again.line) expect(again.line.number).toBe(drawnNumber(draw.key, pseudonym, draw.joined));
        return eventually(async () => {
          const response = await buyer.reserve(sale.id, items, { entryToken: token });
          expect(response.body.code ?? 'reserved').toMatch(/^(reserved|SOLD_OUT)$/);
          return { buyer, token, id: response.body.reservationId as string | undefined };
        });
      }),
    );
    const winners = responses.filter(({ id }) => id !== undefined);
    expect(winners).toHaveLength(4);
    await eventually(async () => expect((await look()).state).toBe('sold-out'));

    expectStatus(202, await winners[0]!.buyer.cancel(winners[0]!.id!));
    const others = responses.filter(({ id }) => id === undefined);
    await eventually(
      async () => {
        const again = await Promise.all(
          others.map(({ buyer, token }) => buyer.reserve(sale.id, items, { entryToken: token })),
        );
        expect(again.filter(({ status }) => status === 202)).toHaveLength(1);
      },
      { timeoutMs: 90_000 },
    );
    // Later test files need not pay for the steps of this line.
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${sale.id}/close`));
  });
});
