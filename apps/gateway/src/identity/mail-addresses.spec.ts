import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { OrderEvent } from '@floodgate/contracts';
import { Shutdown } from '@floodgate/platform';
import { callOperation } from '../testing/contract.js';
import { aSale, secrets, startGateway, testConfig, type Gateway } from '../testing/gateway-fixture.js';
import { FakeClient } from '../testing/fake.client.js';
import { OrderEvents } from '../status/order-events.js';
import { sign, signingKey, writePart } from './signature.js';

let gateway: Gateway;
let client: FakeClient;
beforeEach(async () => {
  client = new FakeClient()
    .on('list-orders', () => ({ ok: true, value: { items: [], nextCursor: null } }))
    .on('note-addresses', () => ({ noted: true }));
  gateway = await startGateway(client, testConfig({ JWT_MAIL_CLAIM: 'email' }));
});
afterEach(() => gateway.close());

/** Sends a request with a token that has this address. */
async function visit(accountId: string, email: string): Promise<void> {
  const claims = { sub: accountId, roles: ['buyer'], email, exp: Math.floor(Date.now() / 1_000) + 60 };
  const text = `${writePart({ alg: 'HS256' })}.${writePart(claims)}`;
  const authorization = `Bearer ${text}.${sign(text, signingKey(secrets.JWT_SECRET))}`;
  expect((await callOperation(gateway.app, 'listMyOrders', { headers: { authorization } })).status).toBe(200);
}
const order = (accountId: string): void =>
  gateway.app.get(OrderEvents, { strict: false }).receive({
    saleId: aSale().saleId,
    orders: [{ rid: 'r', accountId, version: 1, number: 1 } as OrderEvent],
  });
/** Sends the waiting addresses at once, as a gateway does when it stops. So the tests need no timer. */
const flush = () => gateway.app.get(Shutdown, { strict: false }).run('drain');
const sent = () => client.bodies('note-addresses').flatMap(({ addresses }) => addresses);

describe('the mail address in a token', () => {
  it('is sent to the notification service only if the buyer has an order', async () => {
    await visit('auth0|ann', 'ann@shop.example');
    await visit('bob', 'bob@shop.example');
    order('auth0|ann');
    order('auth0|ann');
    order('carol');
    await flush();
    expect(sent()).toEqual([{ accountId: 'auth0|ann', mail: 'ann@shop.example' }]);
  });
});
