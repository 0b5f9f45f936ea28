import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { accept } from '@floodgate/contracts';
import { startBuyersGateway, type Gateway } from '../testing/gateway-fixture.js';

let gateway: Gateway;
beforeAll(async () => {
  gateway = await startBuyersGateway();
  gateway.client.on('payment-notice', () => accept({})).on('partner-call', () => accept({}));
});
afterAll(() => gateway.close());

const post = async (url: string, payload: object = {}): Promise<number> =>
  (await gateway.app.inject({ method: 'POST', url, payload, headers: { 'x-signature': 't=1' } })).statusCode;

it.each(['', '/', '/?from=a/'])('the callback of a provider is accepted with "%s" at the end', async (end) => {
  expect(await post(`/v1/payments/callbacks/sandbox${end}`)).toBe(200);
  expect(gateway.client.bodies('payment-notice').at(-1)).toMatchObject({ provider: 'sandbox' });
});

it.each([
  ['/v1/partners/mall/calls/issue/?timestamp=1', {}, 'issue'],
  ['/v1/partners/mall/orders/7/refund/', {}, 'refund'],
  ['/v1/partners/mall/orders/query/', { ids: ['7'] }, 'query'],
])('the call of a partner to %s is passed on with the URL that it has signed', async (url, body, call) => {
  expect(await post(url, body)).toBe(200);
  expect(gateway.client.bodies('partner-call').at(-1)).toMatchObject({ name: 'mall', call, url });
});

it.each(['/v1/payments/callbacks/sandbox//', '/v1/time/'])('%s has no route', async (url) =>
  expect(await post(url)).toBe(404),
);
