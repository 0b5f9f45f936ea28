import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { ShopLogin } from './shop-login.js';
import { fetchedTokens } from './shop-tokens.js';

/** A shop whose tokens last ten minutes and have serial numbers, and a gateway that accepts them from a number on. */
function start() {
  const world = { status: 200, customer: 'ann', asked: 0, validFrom: 1, sent: [] as number[] };
  jest.spyOn(globalThis, 'fetch').mockImplementation(async (url, init) => {
    if (url === '/token') {
      const token = `head.${btoa(JSON.stringify({ sub: world.customer }))}.${++world.asked}`;
      return Response.json({ token, expiresInSeconds: 600 }, { status: world.status });
    }
    const serial = Number(new Headers(init?.headers).get('authorization')?.split('.')[2] ?? 0);
    world.sent.push(serial);
    const isValid = serial >= world.validFrom;
    return isValid ? Response.json({}) : Response.json({ type: 'urn', code: 'UNAUTHENTICATED' }, { status: 401 });
  });
  const login = new ShopLogin('https://sale.example', fetchedTokens('/token'), () => true);
  const press = async (): Promise<string> => {
    const response = await login.client.request('/v1/orders/R1/cancel', { method: 'POST' });
    return response.ok ? 'done' : response.code;
  };
  return { world, login, press };
}

/** Only the wall clock goes on while a phone sleeps. */
const sleepFor = (seconds: number): void => jest.setSystemTime(Date.now() + seconds * 1_000);

beforeEach(() => void jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] }));
afterEach(() => {
  jest.useRealTimers();
  jest.restoreAllMocks();
});

describe("a shop's token", () => {
  it('is fetched once for many requests, and again after it has expired in sleep', async () => {
    const { world, press } = start();
    await Promise.all([press(), press()]);
    sleepFor(660);
    await press();
    expect(world.sent).toEqual([1, 1, 2]);
  });

  it('is replaced if the gateway refuses it, and the request goes through', async () => {
    const { world, press } = start();
    world.validFrom = 2;
    expect([await Promise.all([press(), press()]), world.asked]).toEqual([['done', 'done'], 2]);
  });

  it('does not repeat a request for another customer', async () => {
    const { world, press } = start();
    await press();
    Object.assign(world, { validFrom: 2, customer: 'bob' });
    expect([await press(), world.sent]).toEqual(['UNAUTHENTICATED', [1, 1]]);
  });

  it('stays while the shop answers 503, and the buyer stays logged in after its end', async () => {
    const { world, login, press } = start();
    await press();
    world.status = 503;
    sleepFor(550);
    expect([await press(), await press(), world.asked]).toEqual(['done', 'done', 2]);
    sleepFor(100);
    world.validFrom = 2;
    expect([await press(), await login.client.account()]).toEqual(['NO_ANSWER', 'ann']);
    world.status = 200;
    sleepFor(2);
    expect(await press()).toBe('done');
  });

  it('is fetched again without a press if the first request has failed', async () => {
    const { world, login } = start();
    world.status = 503;
    expect(await login.client.account()).toBeNull();
    world.status = 200;
    const changed = new Promise<void>((resolve) => login.subscribe(resolve));
    await jest.advanceTimersByTimeAsync(3_000);
    await changed;
    expect([login.isLoggedIn, login.isForeign]).toEqual([true, false]);
  });

  it.each([
    ['the shop has logged the buyer out', 401],
    ['the gateway refuses the new one too', 200],
  ])('gives way to the login if %s', async (_, status) => {
    const { world, login, press } = start();
    await press();
    Object.assign(world, { validFrom: Infinity, status });
    expect([await press(), login.isLoggedIn]).toEqual(['UNAUTHENTICATED', false]);
    await press();
    expect(world.asked).toBe(2);
  });
});
