import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { callOperation } from '../testing/contract.js';
import { FakeClient } from '../testing/fake.client.js';
import { bearer, startGateway, type Gateway } from '../testing/gateway-fixture.js';

const amount = { amount: 100, currency: 'GBP' };
const items = [{ itemId: 'S-1', quantity: 1 }];
const client = new FakeClient();
let gateway: Gateway;
beforeAll(async () => {
  gateway = await startGateway(client);
  client.on('refund-order', ({ rid }) => ({
    ok: true,
    value: { replayed: false, refund: { orderId: rid, amount, left: amount } },
  }));
});
afterAll(() => gateway.close());

it.each<[object, string | undefined]>([
  [{ shipping: true }, undefined],
  [{ shipping: true, items }, undefined],
  [{ shipping: false, amount }, undefined],
  [{ shipping: true, amount }, '/shipping'],
  [{ shipping: true, units: 'sell' }, '/shipping'],
  [{ shipping: false }, ''],
  [{ items, amount }, ''],
])('a refund of %j has the error %j', async (request, path) => {
  client.asked.length = 0;
  const { json } = await callOperation(gateway.app, 'refundOrder', {
    path: { id: `S.${'r'.repeat(22)}` },
    headers: { ...bearer('shop', 'merchant'), 'idempotency-key': 'a-key-of-a-refund' },
    body: { reason: 'late', ...request },
  });
  expect(json.errors?.[0].path).toBe(path);
  expect(client.bodies('refund-order')).toMatchObject(path === undefined ? [request] : []);
});
