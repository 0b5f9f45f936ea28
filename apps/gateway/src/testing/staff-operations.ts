import { afterAll, beforeAll, beforeEach, expect, it } from '@jest/globals';
import type { ForwardedName, RequestName } from '@floodgate/contracts';
import { callOperation, type Given } from './contract.js';
import { bearer, startGateway, type Gateway } from './gateway-fixture.js';
import { FakeClient } from './fake.client.js';

export const platformMs = Date.UTC(2030, 0, 1);
export const client = new FakeClient();
let started: Gateway;
/** The gateway of the tests in {@link testStaffOperations}. */
export const gateway = (): Gateway => started;

export const page = { limit: 20, cursor: null };
export const actor = (role: string) => ({ accountId: 'me', roles: [role] });

/** Operation, role, HTTP request, name and body of the request to the service, the service's response, HTTP status. */
type StaffOperation = [string, string, Given, RequestName, object, unknown, number];
/** The same without the request, which is the call itself. */
type ForwardedOperation = [ForwardedName, string, Given, unknown, number];

function withRequest(row: StaffOperation | ForwardedOperation): StaffOperation {
  if (row.length === 7) return row;
  const [id, role, given, value, status] = row;
  return [id, role, given, id, expect.objectContaining({ actor: actor(role) }), value, status];
}

/** Starts a gateway, and tests that each operation sends a request to its service and returns the response as documented. */
export function testStaffOperations(rows: (StaffOperation | ForwardedOperation)[]): void {
  const operations = rows.map(withRequest);
  beforeAll(async () => {
    started = await startGateway(client);
    started.clock.nowMs = () => platformMs;
  });
  beforeEach(() => {
    client.asked.length = 0;
  });
  afterAll(() => started.close());

  const call = (id: string, role: string, given: Given) =>
    callOperation(started.app, id, {
      path: { id: 'x', skuId: 'x', accountId: 'x', name: 'x' },
      ...given,
      headers: bearer('me', role),
    });

  it.each(operations)(
    '%s as %s asks its service and returns the response',
    async (id, role, given, name, requested, value, status) => {
      client.on(name, () => ({ ok: true, value }) as never);
      const got = await call(id, role, given);
      expect([got.status, got.json]).toEqual([status, value]);
      expect(client.bodies(name)).toEqual([requested]);
    },
  );

  it.each(operations)('%s as %s is unavailable if the service does not answer', async (id, role, given, name) => {
    client.fail(name, 'TIMEOUT');
    expect((await call(id, role, given)).json.code).toBe('UNAVAILABLE');
  });
}
