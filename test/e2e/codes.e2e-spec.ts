import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { Api, expectStatus, type ApiResponse } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { placesWith } from '../support/inspection/leaks.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

/** Every code of this test begins with this text, so that a search for the text finds any code. */
const canary = `CANARY${randomUUID().slice(0, 8)}`;

describe('promise: a code belongs to one buyer, and is never stored or logged in plain text', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(() => platform?.stop());

  const importCodes = (sale: { id: string; items: { id: string }[] }, body: string, item = 0): Promise<ApiResponse> =>
    api.call('POST', `/v1/admin/sales/${sale.id}/items/${sale.items[item]!.id}/codes`, {
      token: api.as('m-test', 'merchant'),
      body,
      headers: { 'content-type': 'text/csv' },
    });

  async function shortagesOf(sale: { id: string }, query = ''): Promise<object[]> {
    const response = await api.call('GET', `/v1/admin/code-shortages${query}`, { token: api.as('m-test', 'merchant') });
    return expectStatus<{ items: { saleId: string }[] }>(200, response).items.filter(
      ({ saleId }) => saleId === sale.id,
    );
  }

  it('a code imported for two items is sold only once, and buyers keep their vouchers when the sale is withdrawn', async () => {
    const items = [1, 1].map((quota) => ({ kind: 'voucher', quota }));
    const sale = expectStatus<any>(201, await api.admin('merchant', 'POST', '/sales', api.saleInput(items)));
    const [first, second] = sale.items as [{ id: string }, { id: string }];
    const file = `code\n${canary}-both\n`;
    expect(expectStatus(200, await importCodes(sale, file))).toMatchObject({ added: 1, duplicates: 0 });
    expect(expectStatus(200, await importCodes(sale, file, 1))).toMatchObject({
      added: 0,
      duplicates: 1,
      places: [{ saleId: sale.id, itemId: first.id, codes: 1 }],
    });
    expect(await shortagesOf(sale, `?saleId=${sale.id}`)).toMatchObject([
      { missing: 1, items: [{ itemId: second.id, units: 1, codes: 0 }] },
    ]);
    expectStatus(200, await importCodes(sale, `code\n${canary}-second\n`, 1));
    expectStatus(200, await api.admin('merchant', 'POST', `/sales/${sale.id}/submit`));
    expectStatus(200, await api.admin('approver', 'POST', `/sales/${sale.id}/approve`));
    await eventually(
      async () =>
        expect(expectStatus(200, await api.admin('merchant', 'GET', `/sales/${sale.id}`))).toMatchObject({
          state: 'OPEN',
        }),
      { timeoutMs: 60_000 },
    );
    const codesOf = await Promise.all(
      [first, second].map(async ({ id }) => {
        const buyer = api.buyer();
        const { reservationId } = expectStatus(202, await buyer.reserve(sale.id, [{ itemId: id, quantity: 1 }]));
        await buyer.until(reservationId, ['ORDERED']);
        const { redirectUrl } = expectStatus<any>(201, await buyer.startPayment(reservationId));
        await buyer.settle(redirectUrl, { outcome: 'capture' });
        await buyer.until(reservationId, ['FULFILLED']);
        return () => api.call('GET', `/v1/orders/${reservationId}`, { token: buyer.token });
      }),
    );
    expect(await shortagesOf(sale)).toEqual([]);
    const stock = await api.call('POST', `/v1/admin/sales/${sale.id}/items/${first.id}/stock`, {
      token: api.as('o-test', 'operator'),
      key: randomUUID(),
      body: { delta: 3, reason: 'more vouchers' },
    });
    expect(expectStatus(409, stock)).toMatchObject({ reason: 'codes-short-for-units', params: { missing: 3 } });
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${sale.id}/withdraw`));
    await eventually(async () =>
      expect(expectStatus(200, await api.admin('merchant', 'GET', `/sales/${sale.id}/withdrawal`))).toMatchObject({
        fulfilled: 2,
        total: 2,
        done: true,
      }),
    );
    const orders = await Promise.all(codesOf.map(async (read) => expectStatus<any>(200, await read())));
    expect(orders.map(({ state, saleWithdrawn, codes: [code] }) => [state, saleWithdrawn, code])).toEqual([
      ['FULFILLED', true, `${canary}-both`],
      ['FULFILLED', true, `${canary}-second`],
    ]);
    const log = path.join(platform.logDir, 'notification.log');
    await eventually(async () => {
      const lines = readFileSync(log, 'utf8').split('\n');
      for (const { id } of orders)
        expect(lines.some((line) => line.includes(id) && line.includes('won’t be refunded automatically'))).toBe(true);
    });
    await eventually(async () => expect(await api.audit(sale.id)).toMatchObject({ verdict: 'clean' }), {
      timeoutMs: 60_000,
    });
  });

  it('no log and no table contains a code in plain text', async () => {
    expect(await placesWith(platform, canary)).toEqual([]);
  });
});
