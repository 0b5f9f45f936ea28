import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { keyChecksMax, type ActiveKey } from '@floodgate/contracts';
import type { RequestClient } from '@floodgate/platform';
import { Services } from '../../services.js';
import { FakeClient } from '../../testing/fake.client.js';
import { hashOf, newSecret } from './api-key-secret.js';
import { ApiKeyVerifier, orderingOutageMs } from './api-key-verifier.js';

const secret = newSecret();
const till: ActiveKey = {
  hash: hashOf(secret),
  id: 'key-1',
  merchantId: 'shop',
  rights: ['hand-over'],
  createdBy: 'ann',
  expiresInMs: null,
};
const accepted = { accountId: 'key-1', roles: [], merchantId: 'shop' };

let client: FakeClient;
let verifier: ApiKeyVerifier;
let active: ActiveKey[];
beforeEach(() => {
  jest.useFakeTimers();
  active = [till];
  client = new FakeClient().on('check-api-keys', ({ hashes }) => ({
    keys: active.filter(({ hash }) => hashes.includes(hash)),
  }));
  verifier = new ApiKeyVerifier(new Services(client as unknown as RequestClient));
});
afterEach(() => void jest.useRealTimers());

it('asks once a second about a key in use, and so refuses a revoked key without any message', async () => {
  expect(await verifier.verify(secret)).toMatchObject(accepted);
  active = [];
  await jest.advanceTimersByTimeAsync(999);
  expect(verifier.verify(secret)).toMatchObject(accepted);
  await jest.advanceTimersByTimeAsync(1);
  expect(await verifier.verify(secret)).toBeNull();
  expect(verifier.verify(secret)).toBeNull();
  expect(client.count('check-api-keys')).toBe(2);
});

it('does not trust a key beyond its expiry', async () => {
  active = [{ ...till, expiresInMs: 300 }];
  await verifier.verify(secret);
  active = [];
  await jest.advanceTimersByTimeAsync(300);
  expect(await verifier.verify(secret)).toBeNull();
});

it('does not use a slow answer for later requests', async () => {
  client.on('check-api-keys', () => {
    const keys = active;
    active = [];
    jest.advanceTimersByTime(keys.length * 1_500);
    return { keys };
  });
  await verifier.verify(secret);
  expect(await verifier.verify(secret)).toBeNull();
});

it('neither accepts a key nor calls it wrong while promotion does not answer', async () => {
  await verifier.verify(secret);
  client.fail('check-api-keys', 'TIMEOUT');
  await jest.advanceTimersByTimeAsync(1_000);
  expect(await verifier.verify(secret)).toBe('unavailable');
  expect(await verifier.verify(newSecret())).toBe('unavailable');
  client.on('check-api-keys', () => ({ keys: [till] }));
  await jest.advanceTimersByTimeAsync(100);
  expect(await verifier.verify(secret)).toMatchObject(accepted);
});

it("accepts a key in use for a shop's orders, and for nothing else, during a short outage", async () => {
  await verifier.verify(secret, ['place-orders']);
  await verifier.verify(secret, ['report-money']);
  client.fail('check-api-keys', 'TIMEOUT');
  await jest.advanceTimersByTimeAsync(orderingOutageMs - 1_000);
  expect(await verifier.verify(secret, ['place-orders'])).toMatchObject(accepted);
  expect(await verifier.verify(secret, ['report-money'])).toBe('unavailable');
  await jest.advanceTimersByTimeAsync(1_000);
  expect(await verifier.verify(secret, ['place-orders'])).toBe('unavailable');
});

it('asks nothing about a text that cannot be a key', () => {
  for (const text of ['fgk_', secret.slice(0, -1), `${secret}0`]) expect(verifier.verify(text)).toBeNull();
  expect(client.asked).toEqual([]);
});

it('a flood of wrong keys causes ten requests a second, and does not delay a key in use', async () => {
  await verifier.verify(secret);
  await jest.advanceTimersByTimeAsync(1_000);
  const flood = Array.from({ length: 20 * keyChecksMax }, () => Promise.resolve(verifier.verify(newSecret())));
  expect(await verifier.verify(secret)).toMatchObject(accepted);
  client.asked.length = 0;
  await jest.advanceTimersByTimeAsync(300);
  expect(client.count('check-api-keys')).toBe(3);
  await jest.advanceTimersByTimeAsync(3_000);
  expect(client.count('check-api-keys')).toBe(5);
  expect(new Set(await Promise.all(flood))).toEqual(new Set([null, 'unavailable']));
});
