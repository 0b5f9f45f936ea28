import { describe, expect, it, jest } from '@jest/globals';
import { createClient } from './client.js';
import { pay } from './orders.js';
import { listSales } from './sales.js';
import { problem, scriptedClient, tokenOf } from './testing/scripted-client.js';

const html = (status: number, headers: Record<string, string> = {}): Response =>
  new Response('<h1>Bad gateway</h1>', { status, headers: { 'content-type': 'text/html', ...headers } });

describe('a request', () => {
  it('returns the value', async () => {
    const { client, sent } = scriptedClient(() => ({ id: 'S1' }));
    expect(await client.request('/v1/sales/S1')).toEqual({ ok: true, value: { id: 'S1' } });
    expect(sent).toEqual([{ method: 'GET', path: '/v1/sales/S1', key: null, account: 'buyer', body: null }]);
  });

  it('returns a refusal with its members', async () => {
    const { client } = scriptedClient(() => problem(409, 'SOLD_OUT', { itemId: 'I1', remaining: 0, mayReturn: true }));
    expect(await client.request('/v1/x')).toEqual({
      ok: false,
      code: 'SOLD_OUT',
      status: 409,
      detail: 'SOLD_OUT',
      itemId: 'I1',
      remaining: 0,
      mayReturn: true,
    });
  });

  it.each([
    ['a page of HTML', html(502), { status: 502 }],
    ['a page of HTML with status 200, as in a hotel network', html(200), { status: 200 }],
    ['a time to wait in seconds', html(503, { 'retry-after': '7' }), { status: 503, retryAfterMs: 7_000 }],
    ['an empty body', new Response(null, { status: 504 }), { status: 504 }],
    ['JSON of another program', Response.json({ error: 'no upstream' }, { status: 500 }), { status: 500 }],
  ])('reports %s as an unexpected answer', async (_what, response, members) => {
    const { client } = scriptedClient(() => response);
    expect(await client.request('/v1/x')).toEqual({
      ok: false,
      code: 'UNEXPECTED_ANSWER',
      detail: expect.any(String),
      ...members,
    });
  });

  it('reads a date in Retry-After', async () => {
    const clock = jest.spyOn(Date, 'now').mockReturnValue(Date.parse('2026-11-11T00:00:00Z'));
    const { client } = scriptedClient(() => html(503, { 'retry-after': 'Wed, 11 Nov 2026 00:01:00 GMT' }));
    const response = await client.request('/v1/x').finally(() => clock.mockRestore());
    expect(response).toMatchObject({ retryAfterMs: 60_000 });
  });

  it('reports a broken connection, a failed login and a time-out as no response', async () => {
    const broken = scriptedClient(() => {
      throw new TypeError('fetch failed');
    });
    expect(await broken.client.request('/v1/x')).toMatchObject({
      ok: false,
      code: 'NO_ANSWER',
      status: 0,
      silence: 'unreachable',
    });
    const login = scriptedClient(() => ({}), { token: () => Promise.reject(new Error('the login is down')) });
    expect(await login.client.request('/v1/x')).toMatchObject({ code: 'NO_ANSWER' });
    expect(await login.client.account()).toBeNull();
    const silent = createClient({
      url: 'https://sale.example',
      timeoutMs: 5,
      fetch: (_url, init) =>
        new Promise((_resolve, reject) => init.signal?.addEventListener('abort', () => reject(new Error('aborted')))),
    });
    expect(await silent.request('/v1/x')).toMatchObject({ code: 'NO_ANSWER', silence: 'slow' });
  });

  it('refuses a gateway address that is no URL', () => {
    expect(() => createClient({ url: 'sale.example.com' })).toThrow('sale.example.com');
  });

  it('reads the account from the token, even if other claims have non-Latin characters', async () => {
    const claims = Buffer.from(JSON.stringify({ name: '王小明？？', sub: 'b-7' })).toString('base64url');
    for (const [token, account] of [
      [`x.${claims}.x`, 'b-7'],
      [tokenOf('b-8'), 'b-8'],
      ['no token', null],
      [null, null],
    ] as const)
      expect(await scriptedClient(() => ({}), { token: () => token }).client.account()).toBe(account);
  });
});

it('lists the sales of one merchant or activity', async () => {
  const { client, sent } = scriptedClient(() => ({ items: [], nextCursor: null }));
  await listSales(client, null, { merchantId: 'm', activityId: 'A1', limit: 100 });
  await listSales(client);
  expect(sent.map(({ path }) => path)).toEqual(['/v1/sales?merchantId=m&activityId=A1&limit=100', '/v1/sales']);
});

describe('a payment', () => {
  it('uses one key for all retries of a click and a new key for the next click, and sends a double click once', async () => {
    jest.useFakeTimers();
    try {
      const responses = [problem(503, 'OVERLOADED', { retryAfterMs: 900 }), html(502)];
      const { client, sent } = scriptedClient(() => responses.shift() ?? { paymentId: 'P1' });
      const press = () => pay(client, 'O1', { provider: 'sandbox' });
      const double = Promise.all([press(), press()]);
      await jest.advanceTimersByTimeAsync(800);
      expect(sent).toHaveLength(1); // It waits for as long as the gateway says.
      await jest.advanceTimersByTimeAsync(5_000);
      const paid = { ok: true, value: { paymentId: 'P1' } };
      expect(await double).toEqual([paid, paid]);
      await press();
      const keys = sent.map(({ key }) => key);
      expect(keys).toHaveLength(4);
      expect(new Set(keys.slice(0, 3)).size).toBe(1);
      expect(keys[3]).not.toBe(keys[0]);
    } finally {
      jest.useRealTimers();
    }
  });

  it('stops after `patienceMs`, and returns the last refusal', async () => {
    const { client, sent } = scriptedClient(() => problem(503, 'UNAVAILABLE', { retryAfterMs: 1_000 }), {
      patienceMs: 500,
    });
    expect(await pay(client, 'O1', { provider: 'sandbox' })).toMatchObject({ code: 'UNAVAILABLE' });
    expect(sent).toHaveLength(1);
  });
});

it('a token or a response that never comes ends by the timeout', async () => {
  const never = (): Promise<never> => new Promise(() => {});
  for (const options of [{ token: never }, { fetch: never }]) {
    const client = createClient({ timeoutMs: 5, ...options });
    expect([await client.request('/v1/me/orders'), await client.account()]).toMatchObject([
      { code: 'NO_ANSWER' },
      null,
    ]);
  }
});
