import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { startBuyersGateway, testConfig, type Gateway } from '../testing/gateway-fixture.js';

const config = testConfig({ REDIRECT_HTTP: 'true', PUBLIC_URL: 'https://shop.example', CONSOLE_HOST: 'staff.example' });
let gateway: Gateway;
beforeAll(async () => {
  gateway = await startBuyersGateway(undefined, config);
});
afterAll(() => gateway.close());

async function redirectOf(host: string, protocol?: string): Promise<unknown> {
  const headers = { host, ...(protocol && { 'x-forwarded-proto': protocol }) };
  const response = await gateway.app.inject({ url: '/sale/S1?lang=de', headers });
  return response.statusCode === 308 ? response.headers['location'] : null;
}

it('sends plain HTTP to the same address with TLS', async () => {
  expect(await redirectOf('Shop.example:80', 'http')).toBe('https://shop.example/sale/S1?lang=de');
  expect(await redirectOf('staff.example', 'http')).toBe('https://staff.example/sale/S1?lang=de');
});

it('redirects no request with TLS, without a proxy, or for another host', async () => {
  expect(await redirectOf('shop.example', 'https')).toBeNull();
  expect(await redirectOf('shop.example')).toBeNull();
  expect(await redirectOf('other.example', 'http')).toBeNull();
});

it('redirects only if it is told to, because a load balancer may have ended TLS before the proxy', async () => {
  config.REDIRECT_HTTP = testConfig().REDIRECT_HTTP;
  expect(await redirectOf('shop.example', 'http')).toBeNull();
});
