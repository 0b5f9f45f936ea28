import { once } from 'node:events';
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

import { problems } from '@floodgate/contracts';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';

import { cachedFor, neverCached } from '../../../apps/gateway/src/http/caching.js';
import { InstalledEdge, type EdgeOptions } from '../../../tools/local-platform/src/edge/installed-edge.js';
import { provideProgram } from '../../../tools/local-platform/src/infra/conda-programs.js';
import { eventually } from '../../support/eventually.js';
import { EdgeClient, type EdgeResponse } from '../../support/servers/edge-client.js';

const stock = '/v1/sales/S1/stock';
const arrived: IncomingMessage[] = [];
/** The responses to `/held`, which a test ends. */
const held: ServerResponse[] = [];
const clients: EdgeClient[] = [];
let respond: RequestListener;
let edge: InstalledEdge;

const gateway = createServer((request, response) => {
  arrived.push(request);
  if (request.url!.endsWith('/held')) held.push(response);
  else respond(request, response);
});

/** The fake gateway calls every response public, and numbers them. */
async function start(options: Partial<EdgeOptions> = {}): Promise<EdgeClient> {
  respond = (_request, response) =>
    response.writeHead(200, cachedFor(60, 'stale-while-revalidate=600')).end(String(arrived.length));
  edge = await InstalledEdge.start({
    gatewayUrl: `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`,
    ...options,
  });
  return clientAt('127.0.0.1');
}

function clientAt(localAddress: string): EdgeClient {
  clients.push(new EdgeClient(edge, localAddress));
  return clients.at(-1)!;
}

const times = <T>(length: number, make: (nth: number) => Promise<T>): Promise<T[]> =>
  Promise.all(Array.from({ length }, (_, nth) => make(nth)));
const release = (): void => held.splice(0).forEach((response) => response.end());

function expectProblem({ status, headers, body }: EdgeResponse, code: keyof typeof problems): void {
  expect(JSON.parse(body)).toMatchObject({ ...problems[code], code, retryAfterMs: 2_000 });
  expect({ status, ...headers }).toMatchObject({
    status: problems[code].status,
    'content-type': 'application/problem+json',
    ...neverCached,
  });
}

beforeAll(async () => {
  provideProgram('nginx');
  await once(gateway.listen(0, '127.0.0.1'), 'listening');
}, 600_000);
afterEach(async () => {
  release();
  for (const client of clients.splice(0)) client.close();
  await edge.stop();
  arrived.length = 0;
});
afterAll(() => void gateway.close());

describe("the proxy's cache", () => {
  it.each<[string, (nth: number) => string]>([
    ['a poll', () => stock],
    ['a whole sale', () => '/v1/sales/S1'],
    ['a page, with the query of an advertisement', (nth) => `/sale/S1?click=${nth}`],
  ])('asks the gateway at most once a second for %s', async (_what, pathOf) => {
    const client = await start({ changes: { 'proxy_cache_lock_timeout 1s': 'proxy_cache_lock_timeout 1h' } });
    const firstSecond = Math.floor(Date.now() / 1_000);
    const all = await times(100, (nth) =>
      client.get(pathOf(nth), { 'accept-encoding': `gzip, br, x${nth}`, 'cache-control': 'max-age=0' }),
    );
    expect(new Set(all.map(({ status }) => status))).toEqual(new Set([200]));
    expect(arrived.length).toBeLessThanOrEqual(Math.floor(Date.now() / 1_000) - firstSecond + 1);
  });

  it('has no response of the API that is older than a second', async () => {
    const client = await start();
    await client.get('/v1/sales/S1/description');
    respond = (_request, response) => response.writeHead(404, neverCached).end();
    await pause(1_050);
    expect((await client.get('/v1/sales/S1/description')).status).toBe(404);
  });

  it.each([
    ['a request with a token', '/v1/sales', { authorization: 'Bearer ann' }],
    ['the console, which only some networks may see', '/console/', {}],
  ])('keeps nothing of %s', async (_what, path, headers) => {
    const client = await start();
    for (const sent of [headers, {}, headers]) await client.get(path, sent);
    expect(arrived).toHaveLength(3);
  });

  it('gives a client only a coding that it accepts', async () => {
    const client = await start();
    respond = ({ headers }, response) => response.writeHead(200, cachedFor(60)).end(headers['accept-encoding']);
    const codings = { 'gzip, deflate, br': 'br, gzip', 'gzip;q=0.5': 'gzip', 'gzip, br;q=0': '', identity: '' };
    for (const [accepted, sent] of Object.entries(codings))
      expect((await client.get('/', { 'accept-encoding': accepted })).body).toBe(sent);
  });
});

describe('the proxy', () => {
  it("tells the gateway the client's real address, and serves no other host", async () => {
    await start();
    const client = clientAt('127.0.0.7');
    await client.get('/v1/time', { 'x-forwarded-for': '192.0.2.1' });
    expect((await client.get('/console/', { ':authority': 'localhost' })).status).toBe(421);
    expect(arrived.map(({ headers }) => headers['x-forwarded-for'])).toEqual(['127.0.0.7']);
  });

  it('limits the rate of one address, and logs neither the address nor the URL', async () => {
    await start({ changes: { 'rate=2000r/s': 'rate=1r/m', 'burst=10000': 'burst=4' } });
    const client = clientAt('127.0.0.7');
    await times(5, () => client.get('/v1/time'));
    expectProblem(await client.get(stock), 'RATE_LIMITED');
    expect((await client.get('/v1/orders/O1/payments')).status).toBe(200);
    expect((await clientAt('127.0.0.8').get(stock)).status).toBe(200);
    await eventually(() => expect(edge.log).toContain('status=429'));
    expect(edge.log).not.toMatch(/127\.0\.0\.7|stock/);
  });

  it.each([
    ['open_of_address 1000', '/v1/sales'],
    ['priority_of_address 100', '/v1/admin'],
  ])('applies %s to each address and class separately', async (limit, prefix) => {
    const client = await start({ changes: { [limit]: limit.replace(/\d+/, '2') } });
    const open = times(2, () => client.get(`${prefix}/held`));
    await eventually(() => expect(held).toHaveLength(2));
    expectProblem(await client.get(`${prefix}/other`), 'OVERLOADED');
    expect((await client.get('/v1/orders/O1/payments')).status).toBe(200);
    expect((await clientAt('127.0.0.2').get(`${prefix}/other`)).status).toBe(200);
    release();
    await open;
  });

  it('has room for 40,000 idle pages as shipped, even with a low limit on open files', async () => {
    await start({ changes: { '$(ulimit -H -n)': '16384' } });
    // nginx keeps a sixteenth of its connections free.
    expect((Number(/room for (\d+)/.exec(edge.log)![1]) * 15) / 16).toBeGreaterThan(40_000);
  });

  it("applies the template's idle timeout to HTTP/2", async () => {
    const client = await start({ changes: { 'keepalive_timeout 10m': 'keepalive_timeout 1s' } });
    await client.get(stock);
    await eventually(() => expect(client.session.destroyed).toBe(true));
  });

  it('closes idle connections when its memory is full, and keeps those with a request', async () => {
    const payer = await start({ memoryBytes: 134 * 2 ** 20 });
    const room = Number(/room for (\d+)/.exec(edge.log)![1]);
    const payment = payer.get('/held');
    for (let nth = 0; nth < 2 * room; nth++) expect((await clientAt('127.0.0.2').get(stock)).status).toBe(200);
    await eventually(() =>
      expect(clients.filter(({ session }) => !session.destroyed).length).toBeLessThanOrEqual(room),
    );
    release();
    expect((await payment).status).toBe(200);
  });
});
