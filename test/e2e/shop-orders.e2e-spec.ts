import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Api, expectStatus, type ApiResponse } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

describe("promise: a shop's server sells a unit with two calls, under its own order number", () => {
  const merchantId = `m-${randomUUID()}`;
  let platform: Platform;
  let api: Api;
  let key: string;
  let saleId: string;

  const asMerchant = (method: string, path: string, body?: unknown) =>
    api.call(method, `/v1/admin${path}`, { token: api.as(merchantId, 'merchant'), body });
  /** Repeats a call while the response says so, as a shop does. */
  const call = (method: string, orderNumber: string, step = '', body?: unknown): Promise<ApiResponse> =>
    eventually(async () => {
      const path = `/v1/admin/shop-orders/${encodeURIComponent(orderNumber)}${step}`;
      const response = await api.call(method, path, { token: key, body });
      expect([425, 503]).not.toContain(response.status);
      return response;
    });
  const place = (orderNumber: string, customerId: string, quantity = 1) =>
    call('PUT', orderNumber, '', {
      saleId,
      customer: { id: customerId, ip: '203.0.113.7' },
      items: [{ skuId: 'mug', quantity }],
    });

  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
    key = expectStatus(201, await asMerchant('POST', '/keys', { name: 'Checkout', rights: ['place-orders'] })).secret;
    const input = api.saleInput([{ skuId: 'mug', quota: 3 }], { merchantId, firstCome: true, payment: 'shop' });
    saleId = expectStatus(201, await asMerchant('POST', '/sales', input)).id;
    expectStatus(200, await asMerchant('POST', `/sales/${saleId}/submit`));
    expectStatus(200, await api.admin('approver', 'POST', `/sales/${saleId}/approve`));
  });
  afterAll(() => platform?.stop());

  it('through repeats, reused numbers, an early release, a sell-out and a refund', async () => {
    const order = expectStatus(200, await place('#1001/a', 'ann', 2));
    expect(order).toMatchObject({ state: 'ORDERED', shopOrderNumber: '#1001/a', amount: { amount: 500 } });
    expect((await api.buyer('ann').reservation(order.id)).body.state).toBe('ORDERED');
    expect(expectStatus(200, await call('POST', '#1001/a', '/confirm', {})).state).toMatch(/PAID|FULFILLED/);

    expectStatus(422, await place('#1001/a', 'ann', 1));
    expectStatus(422, await place('#1001/a', 'bob'));
    expectStatus(200, await call('POST', '1002', '/release'));
    // The unit that a refused order took is on sale again a moment later.
    await eventually(async () => expect((await place('1002', 'bob')).body.reason).toBe('shop-order-ended'));
    expect((await call('POST', '1002', '/confirm', {})).body.reason).toBe('order-not-sold');

    const last = await eventually(async () => expectStatus(200, await place('1003', 'bob')));
    await eventually(async () => expect((await place('1004', 'cy')).body.reason).toBe('sale-sold-out'));
    expect(expectStatus(200, await place('1003', 'bob')).id).toBe(last.id);

    const refund = { refundId: 'r-1', items: [{ skuId: 'mug', quantity: 1 }], units: 'sell' };
    expectStatus(200, await call('POST', '#1001/a', '/refund', refund));
    expect(expectStatus(200, await call('GET', '#1001/a')).money.kept.amount).toBe(250);
    await eventually(async () => expectStatus(200, await place('1004', 'cy')));

    await eventually(async () => {
      const found = await asMerchant('GET', `/orders?search=${encodeURIComponent('#1001/a')}`);
      expect(expectStatus(200, found).items).toMatchObject([{ id: order.id }]);
      const events = expectStatus(200, await asMerchant('GET', '/events?after=0'));
      expect(JSON.stringify(events)).toContain('"shopOrderNumber":"#1001/a"');
    });
    await eventually(async () => expect(await api.audit(saleId)).toMatchObject({ verdict: 'clean' }));
  });
});
