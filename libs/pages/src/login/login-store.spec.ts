import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { base64url } from 'jose';
import { deviceStorage, writeJson } from '../storage.js';
import { LoginStore } from './login-store.js';

const issuer = 'https://id.example';
const profileKey = `oidc.user:${issuer}:shop`;
const tokenOf = (serial: number, aud = 'shop', leftSeconds = 3_600): string =>
  `head.${base64url.encode(JSON.stringify({ sub: 'ann', aud, exp: Date.now() / 1_000 + leftSeconds }))}.${serial}`;
const issued = (): Response => Response.json({ access_token: tokenOf(2), expires_in: 3_600 });

let logins: LoginStore;
let validFrom: number;
const refresh = jest.fn<() => Response>();

async function respond(url: unknown, init?: RequestInit): Promise<Response> {
  if (url === '/v1/login') return Response.json({ kind: 'openid-connect', issuer, clientId: 'shop' });
  if (url === '/v1/time') return Response.json({ now: new Date() });
  if (url === `${issuer}/token`) return refresh();
  if (url !== '/v1/me') return Response.json({ token_endpoint: `${issuer}/token` });
  const serial = Number(new Headers(init?.headers).get('authorization')?.split('.')[2]);
  if (serial >= validFrom) return Response.json({});
  return Response.json({ type: 'urn', code: 'UNAUTHENTICATED' }, { status: 401 });
}

function logIn(leftMs: number): void {
  logins.set({ token: tokenOf(1), name: 'ann', expiresAtMs: Date.now() + leftMs, isRenewable: true });
}

async function request(): Promise<[outcome: string, isLoggedIn: boolean]> {
  const result = await logins.client.request('/v1/me');
  return [result.ok ? 'ok' : result.code, logins.isLoggedIn];
}

beforeEach(() => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  const document = { querySelector: () => null };
  Object.assign(globalThis, { addEventListener: () => {}, document, location: new URL('https://shop.example') });
  jest.spyOn(globalThis, 'fetch').mockImplementation(respond);
  refresh.mockReset().mockImplementation(issued);
  logins = new LoginStore('');
  writeJson(deviceStorage, profileKey, { refresh_token: 'r', profile: { sub: 'ann' } });
  validFrom = 2;
});
afterEach(async () => {
  await jest.runOnlyPendingTimersAsync(); // A renewal keeps its lock for a while.
  jest.useRealTimers();
  jest.restoreAllMocks();
});

it.each([
  ['has expired', -600_000],
  ['the gateway refuses', 600_000],
])("renews a provider's token that %s, once for all requests", async (_, leftMs) => {
  logIn(leftMs);
  expect((await Promise.all([request(), request()])).flat()).toEqual(['ok', true, 'ok', true]);
  expect(refresh).toHaveBeenCalledTimes(1);
});

it('renews a login shortly before it expires', async () => {
  logIn(30_000);
  await Promise.all([new Promise<void>((resolve) => logins.subscribe(resolve)), logins.client.account()]);
  expect(logins.current).toMatchObject({ token: tokenOf(2), isRenewable: true });
});

it.each([
  ['an error page', () => new Response('Bad gateway', { status: 502 })],
  ['a temporary error', () => Response.json({ error: 'temporarily_unavailable' }, { status: 503 })],
])('keeps the login while the provider returns %s', async (_, outage) => {
  logIn(-1_000);
  refresh.mockImplementationOnce(outage);
  expect(await request()).toEqual(['NO_ANSWER', true]);
  jest.advanceTimersByTime(2_000);
  expect(await request()).toEqual(['ok', true]);
});

it.each([
  ['the provider has ended it', () => Response.json({ error: 'invalid_grant' }, { status: 400 })],
  ['the gateway refuses the new token too', issued],
])('ends the login if %s', async (_, response) => {
  logIn(600_000);
  validFrom = 3;
  refresh.mockImplementation(response);
  expect(await request()).toEqual(['UNAUTHENTICATED', false]);
  expect(refresh).toHaveBeenCalledTimes(1);
});

it("ends a login with its ID token if the provider renews only another API's access token", async () => {
  const user = { refresh_token: 'r', id_token: tokenOf(1, 'shop', -1), profile: { sub: 'ann' } };
  writeJson(deviceStorage, profileKey, user);
  logIn(-1_000);
  refresh.mockImplementation(() => Response.json({ access_token: tokenOf(2, 'another-api'), expires_in: 3_600 }));
  expect(await logins.client.account()).toBeNull();
  expect(logins.hasExpired).toBe(true);
});

it('stays logged out after a logout during a renewal', async () => {
  logIn(-1_000);
  refresh.mockImplementation(() => {
    logins.set(null);
    return issued();
  });
  expect(await request()).toEqual(['UNAUTHENTICATED', false]);
  expect(deviceStorage.getItem(profileKey)).toBeNull();
});

it("a logout removes the provider's profile and refresh token, but not the console's or a login in progress", () => {
  const others = [`console ${profileKey}`, 'oidc.state-of-a-login'];
  for (const key of others) writeJson(deviceStorage, key, {});
  logIn(60_000);
  expect(deviceStorage.keys()).toContain(profileKey);
  logins.set(null);
  expect(deviceStorage.keys().filter((key) => key.includes('oidc.'))).toEqual(others);
});

it('a page removes a profile that no login uses', () => {
  const isKeptBy = (page: LoginStore): boolean => deviceStorage.keys().includes(page.area + profileKey);
  logIn(60_000);
  expect(isKeptBy(new LoginStore('https://another-gateway.example'))).toBe(true);
  deviceStorage.removeItem('floodgate login ');
  expect(isKeptBy(new LoginStore(''))).toBe(false);
});
