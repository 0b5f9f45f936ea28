/**
 * @seconds 120
 */
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';

import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { startPlatform } from '../support/platform.js';
import { startNginx, startNginxWith } from '../support/servers/nginx.js';

const hosts = ['a.shop.example.com', 'b.shop.example.com'];
const stops: (() => Promise<void>)[] = [];
afterAll(async () => {
  for (const stop of stops.toReversed()) await stop();
}, 120_000);

/** A whole installation with its own servers and its own cache. */
async function startCell(host: string) {
  const platform = await startPlatform({ privateServers: ['postgres', 'rabbitmq'] });
  stops.push(() => platform.stop());
  const cache = await startNginx(platform.run.gatewayUrl);
  stops.push(() => cache.stop());
  const route = `server { listen \${PORT}; server_name ${host}; location / { proxy_pass ${cache.url}; proxy_set_header Host $host; } }`;
  return { host, platform, route };
}

/** Node's own `fetch` cannot name another host than the one that it connects to. */
const fetchAs = (host: string, edgeUrl: string) =>
  (async (url: URL, { method, headers, body }: { method: string; headers: object; body?: string }) => {
    const named = String(url).startsWith(edgeUrl) ? { host } : {};
    const sent = request(url, { method, headers: { ...headers, ...named } }).end(body);
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    const init = { status: response.statusCode!, headers: response.headers as Record<string, string> };
    return new Response((await text(response)) || null, init);
  }) as typeof fetch;

async function openShop({ host, platform }: Awaited<ReturnType<typeof startCell>>, edgeUrl: string) {
  const api = new Api({ ...platform.run, gatewayUrl: edgeUrl, fetch: fetchAs(host, edgeUrl) });
  const sale = await api.armedSale([{ quota: 50 }]);
  const buy = async (): Promise<void> => {
    const buyer = api.buyer();
    const { reservationId } = expectStatus(
      202,
      await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]),
    );
    await buyer.until(reservationId, ['ORDERED']);
    await buyer.pay(reservationId);
  };
  const expectSold = (sold: number) =>
    eventually(async () => expect(await api.audit(sale.id)).toMatchObject({ verdict: 'clean', items: [{ sold }] }), {
      timeoutMs: 150_000,
    });
  return { api, platform, stock: `/v1/sales/${sale.id}/stock`, buy, expectSold };
}

describe('promise: a cell needs no other cell', () => {
  let a: Awaited<ReturnType<typeof openShop>>;
  let b: typeof a;

  beforeAll(async () => {
    const cells = [await startCell(hosts[0]!), await startCell(hosts[1]!)] as const;
    const edge = await startNginxWith(cells.map(({ route }) => route).join('\n'));
    stops.push(() => edge.stop());
    [a, b] = await Promise.all([openShop(cells[0], edge.url), openShop(cells[1], edge.url)]);
  }, 300_000);

  it('each host name has only the sales and the logins of its cell', async () => {
    const responses = await Promise.all([
      a.api.call('GET', a.stock),
      b.api.call('GET', a.stock),
      b.api.call('GET', '/v1/me/orders', { token: a.api.buyer().token }),
    ]);
    expect(responses.map(({ status }) => status)).toEqual([200, 404, 401]);
  });

  it('one cell sells on while all services and servers of the other are killed, and that one loses nothing', async () => {
    await b.buy();
    const { services, redis, rabbitmq, postgres } = b.platform.run;
    for (const { pid } of [...services, redis, rabbitmq, postgres]) process.kill(pid!, 'SIGKILL');
    const [ofKilled] = await Promise.all([b.api.call('GET', '/v1/time'), ...Array.from({ length: 20 }, a.buy)]);
    expect(ofKilled.status).toBe(502);
    await a.expectSold(20);
    await b.expectSold(1);
  }, 360_000);
});
