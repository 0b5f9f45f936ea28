import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { refuse } from '@floodgate/contracts';
import { callOperation } from '../testing/contract.js';
import { FakeClient } from '../testing/fake.client.js';
import { bearer, startGateway, type Gateway } from '../testing/gateway-fixture.js';

const client = new FakeClient();
const request = jest.spyOn(client, 'request');
let gateway: Gateway;
beforeAll(async () => {
  gateway = await startGateway(client);
  gateway.clock.nowMs = () => 1_000;
});
afterAll(() => gateway.close());

it('a service gets the validated call with only the declared headers, and the caller gets its refusal', async () => {
  client.on('declareBuyerWithdrawal', () => refuse('NOT_FOUND', 'order-not-found'));
  const body = { reason: 'Too small' };
  const headers = { ...bearer('me', 'buyer'), 'idempotency-key': 'k' };
  const got = await callOperation(gateway.app, 'declareBuyerWithdrawal', { path: { id: 'x' }, headers, body });
  expect(got.json.reason).toBe('order-not-found');
  expect(client.bodies('declareBuyerWithdrawal')).toEqual([
    {
      actor: { accountId: 'me', roles: ['buyer'] },
      nowMs: 1_000,
      path: { id: 'x' },
      query: {},
      headers: { 'idempotency-key': 'k' },
      body,
    },
  ]);
});

it("the query has its defaults, and the request has the operation's time-out", async () => {
  await callOperation(gateway.app, 'getSettlement', {
    path: { provider: 'p', id: 'x' },
    headers: bearer('me', 'auditor'),
  });
  expect(request.mock.calls.find(([name]) => name === 'getSettlement')).toMatchObject([
    'getSettlement',
    { query: { limit: 20 } },
    { timeoutMs: 10_000 },
  ]);
});

it('the served document does not say which service answers', async () => {
  const { body } = await gateway.app.inject({ url: '/openapi.json' });
  expect(body).toContain('"operationId":"getSettlement"');
  expect(body).not.toContain('x-forward');
});
