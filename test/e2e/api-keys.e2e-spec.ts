import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import pg from 'pg';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { placesWith } from '../support/inspection/leaks.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

interface Key {
  id: string;
  secret: string;
}

describe("promise: a merchant's machine can do what its key allows, and nothing else", () => {
  const merchantId = `m-${randomUUID()}`;
  const recipient = { name: 'Ann Lee', lines: ['1 Mill Lane'], city: 'Leeds', country: 'GB' };
  let platform: Platform;
  let api: Api;
  let sql: pg.Client;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
    sql = new pg.Client({ connectionString: platform.run.postgres.url });
    await sql.connect();
  });
  afterAll(async () => {
    await sql?.end();
    await platform?.stop();
  });

  const callAs = (token: string, method: string, path: string, body?: unknown) =>
    api.call(method, `/v1/admin${path}`, { token, body });
  const byPerson = (method: string, path: string, body?: unknown) =>
    callAs(api.as(merchantId, 'merchant'), method, path, body);
  const newKey = async (name: string, ...rights: string[]): Promise<Key> =>
    expectStatus(201, await byPerson('POST', '/keys', { name, rights }));
  const actsOf = async ({ id }: Key): Promise<{ action: string; keyName: string }[]> =>
    expectStatus(200, await api.admin('auditor', 'GET', `/audit-log?accountId=${id}`)).items;

  it('machines plan a sale, take its money, hand over and ship, and the audit log names their keys', async () => {
    const planner = await newKey('Planner', 'manage-sales');
    const till = await newKey('Till', 'report-money', 'hand-over');
    const warehouse = await newKey('Warehouse', 'ship');
    const accounting = await newKey('Books', 'read-orders');
    const input = api.saleInput([{}], { merchantId, recipient: 'address' });
    const sale = expectStatus(201, await callAs(planner.secret, 'POST', '/sales', input));
    expectStatus(200, await callAs(planner.secret, 'POST', `/sales/${sale.id}/submit`));
    const approval = `/sales/${sale.id}/approve`;
    expectStatus(403, await callAs(api.as(merchantId, 'merchant', 'approver'), 'POST', approval));
    expectStatus(200, await api.admin('approver', 'POST', approval));
    await eventually(async () => expect((await byPerson('GET', `/sales/${sale.id}`)).body.state).toBe('OPEN'), {
      timeoutMs: 60_000,
    });

    const paidOrder = async (): Promise<string> => {
      const buyer = api.buyer();
      const items = [{ itemId: sale.items[0].id, quantity: 1 }];
      const { reservationId: id } = expectStatus(202, await buyer.reserve(sale.id, items));
      await buyer.until(id, ['ORDERED']);
      expectStatus(200, await api.call('PUT', `/v1/orders/${id}/recipient`, { token: buyer.token, body: recipient }));
      expectStatus(200, await callAs(till.secret, 'POST', `/orders/${id}/money`, { state: 'captured', reference: id }));
      return id;
    };
    const collected = await paidOrder();
    const shipped = await paidOrder();
    const seenByTill = [
      await callAs(till.secret, 'GET', `/sales/${sale.id}/orders?id=${collected.slice(-6)}`),
      await callAs(till.secret, 'GET', `/orders/${collected}`),
      await callAs(till.secret, 'POST', `/orders/${collected}/handed-over`, { reference: 'till-1' }),
    ];
    for (const response of seenByTill)
      expect(JSON.stringify(expectStatus(200, response))).not.toContain(recipient.name);
    expect((await callAs(till.secret, 'POST', '/order-exports', { format: 'csv' })).body).toMatchObject({
      status: 403,
      detail: 'This API key needs the ship permission.',
      rights: ['ship'],
    });

    expect((await callAs(warehouse.secret, 'GET', `/orders/${shipped}`)).body).toMatchObject({ recipient });
    const parcels = [{ orderId: shipped }];
    await eventually(async () =>
      expect((await callAs(warehouse.secret, 'POST', '/parcels?step=shipped', { parcels })).body.added).toBe(1),
    );
    await eventually(async () =>
      expect((await callAs(accounting.secret, 'GET', '/events?after=0&limit=100')).body.items).toContainEqual(
        expect.objectContaining({ type: 'order.shipped' }),
      ),
    );

    await eventually(async () => {
      for (const [key, keyName] of [
        [planner, 'Planner'],
        [till, 'Till'],
        [warehouse, 'Warehouse'],
      ] as const)
        expect((await actsOf(key)).filter(({ action }) => action !== 'refused')).toContainEqual(
          expect.objectContaining({ keyName }),
        );
    });
    const { items } = expectStatus(200, await byPerson('GET', '/keys'));
    expect(items).toMatchObject(Array.from({ length: 4 }, () => ({ lastUsedAt: expect.any(String) })));
  });

  it('a gateway that was not told of a revocation refuses the key within two seconds', async () => {
    const { id, secret } = await newKey('Stolen', 'read-orders');
    expectStatus(200, await callAs(secret, 'GET', '/events'));
    await sql.query('UPDATE promotion.api_key SET revoked_at = now() WHERE id = $1', [id]);
    const revokedMs = performance.now();
    let lastAcceptedMs = revokedMs;
    await eventually(async () => {
      const sentMs = performance.now();
      const { status } = await callAs(secret, 'GET', '/events');
      if (status === 200) lastAcceptedMs = sentMs;
      expect(status).toBe(401);
    });
    expect(lastAcceptedMs - revokedMs).toBeLessThan(2_000);
  });

  it('no log and no table contains a key, even if it was sent in a URL', async () => {
    const key = await newKey('Careless', 'read-orders');
    expectStatus(404, await byPerson('DELETE', `/keys/${key.secret}`));
    // For a minute after the rights matrix has run on this platform, the gateway counts new refusals under one common name.
    await eventually(
      async () => {
        expectStatus(403, await callAs(key.secret, 'DELETE', `/keys/${key.secret}`));
        expect(await actsOf(key)).toMatchObject([{ action: 'refused' }]);
      },
      { timeoutMs: 90_000 },
    );
    expectStatus(200, await byPerson('DELETE', `/keys/${key.id}`));
    expectStatus(401, await callAs(key.secret, 'GET', '/events'));
    expect(await placesWith(platform, key.secret.slice('fgk_'.length))).toEqual([]);
  });
});
