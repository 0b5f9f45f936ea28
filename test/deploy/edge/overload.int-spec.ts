import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json, text } from 'node:stream/consumers';

import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';

import { neverCached } from '../../../apps/gateway/src/http/caching.js';
import { provideProgram } from '../../../tools/local-platform/src/infra/conda-programs.js';
import { startBrowser } from '../../support/browser/browser.js';
import { eventually } from '../../support/eventually.js';
import type { ProxyClass } from '../../support/generators/proxy-budgets.js';
import { connections, startChartProxy, startServerProxy, type RunningProxy } from './proxies.js';

/** The first path of each class is the one that fills it. */
const paths: Record<ProxyClass, [string, ...string[]]> = {
  streams: ['/v1/reservations/R1/events'],
  browsing: ['/v1/sales/S1/entry-token', '/', '/v1/sales/S1/stock'],
  reservations: ['/v1/sales/S1/reservations', '/v1/admin/shop-orders/A1'],
  logins: ['/v1/login/code', '/v1/login'],
  orders: ['/v1/reservations/R1', '/v1/orders/O1/recipient', '/v1/sales/S1/payment-providers'],
  staff_streams: ['/v1/admin/live'],
  payments: ['/v1/orders/O1/payments', '/v1/payments/P1/page', '/v1/partners/shop/orders/O1'],
  webhooks: ['/v1/payments/callbacks/stripe', '/v1/payments/callbacks/stripe/'],
  staff: ['/v1/admin/switches', '/console/', '/v1/me', '/v1/login/staff/code', '/readyz'],
};
const classes = Object.keys(paths) as ProxyClass[];
const retryable = { 'retry-after': '2', refresh: '5', 'access-control-allow-origin': '*', ...neverCached };

const working: RequestListener = ({ headers }, response) => {
  if (headers['x-hold']) response.writeHead(200, { 'x-accel-buffering': 'no' }).write(':\n\n');
  else response.end();
};
let respond: RequestListener;
let gatewayUrl: string;
let proxy: RunningProxy;
const gateway = createServer({ keepAliveTimeout: 0 }, (request, response) => respond(request, response));

/** Holds requests of a class open until the proxy refuses one. */
async function fill(name: ProxyClass): Promise<void> {
  for (let held = 0; held < connections; held++) {
    const { status, headers, body } = await proxy.open(paths[name][0], { 'x-hold': 'yes' });
    if (status === 200) continue;
    expect({ name, status, ...headers }).toMatchObject({ name, status: 503, ...retryable });
    expect(await json(body)).toMatchObject({ code: 'OVERLOADED' });
    return;
  }
  throw new Error(`the class ${name} has no budget`);
}

async function refusedOf(names: ProxyClass[]): Promise<string[]> {
  const refused: string[] = [];
  for (const path of names.flatMap((name) => paths[name]))
    if ((await proxy.open(path)).status !== 200) refused.push(path);
  return refused;
}

beforeAll(async () => {
  provideProgram('nginx');
  provideProgram('helm');
  await once(gateway.listen(0, '127.0.0.1'), 'listening');
  gatewayUrl = `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`;
}, 600_000);
beforeEach(() => void (respond = working));
afterEach(() => proxy.stop());
afterAll(() => void gateway.close());

describe.each([
  ['the one-server proxy', startServerProxy],
  ["the chart's cache", startChartProxy],
])('%s', (_name, start) => {
  it.each<[string, ProxyClass[]]>([
    ['payments and staff', classes],
    ['browsing', ['streams', ...classes.slice(1).toReversed()]],
  ])(
    'serves all remaining classes while one after another fills up, ending with %s',
    async (_last, order) => {
      proxy = await start(gatewayUrl, { 'proxy_read_timeout 120s': 'proxy_read_timeout 1h' });
      for (const [index, full] of order.entries()) {
        await fill(full);
        expect({ full, refused: await refusedOf(order.slice(index + 1)) }).toEqual({ full, refused: [] });
      }
      expect(await proxy.isReady()).toBe(true);
      await eventually(() => expect(new Set(proxy.log().match(/(?<=class=)\w+/g))).toEqual(new Set(classes)));
    },
    300_000,
  );

  it('accepts queue entries while polls are refused', async () => {
    proxy = await start(gatewayUrl);
    await fill('browsing');
    const methods = ['GET', 'PUT', 'DELETE', 'OPTIONS'];
    const responses = await Promise.all(methods.map((method) => proxy.open('/v1/sales/S1/queue-entry', {}, method)));
    expect(responses.map(({ status }) => status)).toEqual([503, 200, 200, 200]);
  }, 120_000);

  it('sheds streams before any other class, even if their own budget is unused', async () => {
    proxy = await start(gatewayUrl);
    await fill('browsing');
    expect(await refusedOf(classes)).toEqual([...paths.streams, ...paths.browsing]);
  }, 120_000);

  it.each<[string, RequestListener, Record<string, string>]>([
    ['the gateway drops the connection', ({ socket }) => socket.destroy(), {}],
    ['the gateway stays silent', () => undefined, { 'proxy_read_timeout 120s': 'proxy_read_timeout 50ms' }],
    ['nginx itself fails', working, { 'proxy_pass http://gateway;': 'proxy_pass $arg_missing;' }],
  ])('tells programs and browsers to retry when %s', async (_what, failing, changes) => {
    respond = failing;
    proxy = await start(gatewayUrl, changes);
    for (const path of [...paths.browsing, ...paths.streams, '/assets/page.js']) {
      const { status, headers, body } = await proxy.open(path);
      expect(headers).toMatchObject({ ...retryable, 'content-type': 'application/problem+json' });
      // A code would promise that the gateway has not acted.
      expect([status, await json(body)]).toEqual([502, { status: 502, title: expect.any(String) }]);
    }
    const { status, headers, body } = await proxy.open('/sale/S1', { accept: 'text/html,*/*' });
    expect([status, headers]).toMatchObject([503, { ...retryable, 'content-type': 'text/html; charset=utf-8' }]);
    expect(await text(body)).toContain('will reload automatically');
  });

  it('serves a page as soon as the gateway is back', async () => {
    proxy = await start(gatewayUrl);
    respond = ({ socket }) => socket.destroy();
    expect((await proxy.open('/')).status).toBe(502);
    respond = working;
    expect((await proxy.open('/')).status).toBe(200);
  });

  it('does not make requests for a missing page take turns at the cache lock', async () => {
    // The inherited wait is endless, so the requests only meet at the gateway if the template sets its own.
    const endless = 'proxy_cache_lock_timeout 1h; proxy_cache_lock_age 1h;';
    proxy = await start(gatewayUrl, { 'server_tokens off;': endless });
    const waiting: (() => void)[] = [];
    respond = (_request, response) => waiting.push(() => response.writeHead(404, neverCached).end());
    const responses = Promise.all(Array.from({ length: 30 }, () => proxy.open('/sale/missing')));
    await eventually(() => expect(waiting).toHaveLength(30));
    for (const send of waiting) send();
    expect(new Set((await responses).map(({ status }) => status))).toEqual(new Set([404]));
  });
});

it('a browser reloads a refused page by itself, even if its URL has a fragment', async () => {
  respond = ({ socket }) => socket.destroy();
  proxy = await startChartProxy(gatewayUrl);
  const browser = await startBrowser();
  try {
    const pages = await Promise.all(
      ['/sale/S1', '/#/orders'].map(async (path) => {
        const page = await browser.newPage({ locale: 'de-DE' });
        await page.goto(`http://127.0.0.1:${proxy.port}${path}`);
        await page.getByText('lädt in wenigen Sekunden automatisch neu').waitFor();
        return page;
      }),
    );
    respond = (_request, response) => response.writeHead(200, { 'content-type': 'text/html' }).end('<h1>Open</h1>');
    for (const page of pages) expect(await page.getByRole('heading', { name: 'Open' }).textContent()).toBe('Open');
  } finally {
    await browser.close();
  }
}, 600_000);
