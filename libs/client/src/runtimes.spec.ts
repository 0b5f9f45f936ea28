import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { createClient } from './client.js';
import { requestLoginCode } from './mail-login.js';
import { reserve } from './reserve/reserve.js';
import { reserveAll } from './reserve/reserve-all.js';
import { listSales } from './sales.js';
import { firstLoad } from './session/first-load.js';
import { problem, scriptedClient } from './testing/scripted-client.js';

const restores: (() => void)[] = [];
afterEach(() => {
  while (restores.length > 0) restores.pop()!();
});

/** Unlike `jest.replaceProperty`, this also replaces methods, getters and missing properties. */
function replace(owner: object, name: string, value: unknown): void {
  const before = Object.getOwnPropertyDescriptor(owner, name);
  restores.push(() => (before ? Object.defineProperty(owner, name, before) : Reflect.deleteProperty(owner, name)));
  Object.defineProperty(owner, name, { value, configurable: true });
}

it.each([
  ['a page', ['window', 'location', 'document'], { cache: 'no-cache' }],
  ['a web worker', ['location', 'importScripts'], { cache: 'no-cache' }],
  ['a server', [], {}],
  ['React Native', ['window', 'location'], {}],
])('only public reads in browsers have a cache mode: %s', async (_runtime, globals, mode) => {
  for (const name of globals) replace(globalThis, name, {});
  const client = createClient({
    token: () => 'token',
    fetch: async (_url, { method: _method, headers: _headers, signal: _signal, ...others }) => Response.json(others),
  });
  expect(await client.request('/v1/sales/S1/line', { anonymous: true })).toEqual({ ok: true, value: mode });
  expect(await client.request('/v1/orders')).toEqual({ ok: true, value: {} });
});

describe('a missing host API', () => {
  const items = [{ itemId: 'I1', quantity: 1 }];

  it.each(['fetch', 'AbortController'])('is named by a request: %s', async (name) => {
    replace(globalThis, name, undefined);
    await expect(listSales(createClient())).rejects.toThrow(`needs ${name},`);
  });

  it.each([
    ['atob', 'atob'],
    ['crypto', 'crypto.getRandomValues'],
  ])('is named by a reservation: %s', async (global, name) => {
    const { client } = scriptedClient(() => ({}));
    replace(globalThis, global, undefined);
    await expect(reserve(client, 'S1', items)).rejects.toThrow(`needs ${name},`);
  });

  it('is named when a puzzle cannot be solved', async () => {
    const { client } = scriptedClient(() => problem(403, 'CHALLENGE_FAILED', { puzzle: {} }));
    replace(globalThis, 'crypto', {});
    const result = await requestLoginCode(client, { email: 'ann@example.com' });
    expect(result).toMatchObject({ code: 'CHALLENGE_FAILED', detail: expect.stringContaining('crypto.subtle') });
  });

  it.each(['fetch', 'Blob', 'atob', 'crypto'])('does not matter to a call that has no use for it: %s', async (name) => {
    const client = createClient({ fetch: async () => Response.json({ items: [] }) });
    replace(globalThis, name, undefined);
    expect(await listSales(client)).toMatchObject({ ok: true });
  });
});

describe('without the APIs that React Native lacks', () => {
  beforeEach(() => {
    const missing: [owner: object, names: string[]][] = [
      [AbortSignal.prototype, ['throwIfAborted', 'reason']],
      [AbortSignal, ['any', 'timeout', 'abort']],
      [Array.prototype, ['toSorted']],
      [URLSearchParams.prototype, ['size']],
      [globalThis, ['BroadcastChannel', 'DOMException', 'TextDecoder', 'structuredClone']],
    ];
    for (const [owner, names] of missing) for (const name of names) replace(owner, name, undefined);
  });

  it('loads a sale without a CORS check, even if the app defines a location', async () => {
    replace(globalThis, 'location', new URL('https://app.example'));
    const { client, sent } = scriptedClient(() => ({ items: [] }));
    expect(await firstLoad(client, 'S1')).toMatchObject({ ok: true });
    // The clock reads the time once. The CORS check would read it again.
    expect(sent.filter(({ path }) => path === '/v1/time')).toHaveLength(1);
  });

  it('filters the list of sales', async () => {
    const { client, sent } = scriptedClient(() => ({ items: [] }));
    await listSales(client, null, { merchantId: 'm' });
    expect(sent).toMatchObject([{ path: '/v1/sales?merchantId=m' }]);
  });

  it('reserves a basket', async () => {
    const { client } = scriptedClient(({ path }) =>
      path.endsWith('/entry-token') ? { token: 't' } : { reservationId: 'R1' },
    );
    const result = await reserveAll(client, [{ saleId: 'S1', items: [{ itemId: 'I1', quantity: 1 }] }]);
    expect(result).toEqual({ ok: true, value: [{ saleId: 'S1', reservationId: 'R1' }] });
  });

  it.each(['before', 'during'])('ends a hanging request that is aborted %s the call, and says why', async (when) => {
    const { client } = scriptedClient(() => new Promise(() => {}));
    const caller = new AbortController();
    if (when === 'before') caller.abort();
    const result = client.request('/v1/orders', { signal: caller.signal });
    caller.abort();
    expect(await result).toMatchObject({ code: 'NO_ANSWER', detail: expect.stringContaining('aborted') });
  });
});
