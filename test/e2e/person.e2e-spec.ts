import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { Redis } from 'ioredis';
import pg from 'pg';
import { personalData } from '@floodgate/contracts';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

describe("promise: a person's data can be exported, and erased when no sale and no order needs it", () => {
  let platform: Platform;
  let api: Api;
  let sql: pg.Client;
  let redis: Redis;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
    sql = new pg.Client({ connectionString: platform.run.postgres.url });
    await sql.connect();
    redis = new Redis(platform.run.redis.url);
  });
  afterAll(async () => {
    redis?.disconnect();
    await sql?.end();
    await platform?.stop();
  });

  /** Returns the places that contain the text, from all tables of the services and all keys of Redis. */
  async function placesOf(text: string): Promise<string[]> {
    const { rows: tables } = await sql.query<{ place: string }>(
      `SELECT table_schema || '.' || table_name AS place FROM information_schema.tables
       WHERE table_schema IN ('orders', 'promotion', 'fulfilment', 'notification') AND table_type = 'BASE TABLE'`,
    );
    const found: string[] = [];
    for (const { place } of tables) {
      // A message's body is bytes, which Postgres would write in hexadecimal.
      const hex = Buffer.from(text).toString('hex');
      const { rowCount } = await sql.query(
        `SELECT FROM ${place} t WHERE strpos(t::text, $1) > 0 OR strpos(t::text, $2) > 0 LIMIT 1`,
        [text, hex],
      );
      if (rowCount) found.push(place);
    }
    for (const key of await redis.keys('*')) if ((await contentOf(key)).includes(text)) found.push('redis');
    return [...new Set(found)].sort();
  }

  async function contentOf(key: string): Promise<string> {
    const read: Record<string, () => Promise<unknown>> = {
      hash: () => redis.hgetall(key),
      list: () => redis.lrange(key, 0, -1),
      stream: () => redis.xrange(key, '-', '+'),
      string: () => redis.get(key),
      set: () => redis.smembers(key),
      zset: () => redis.zrange(key, '0', '-1'),
    };
    return key + JSON.stringify((await read[await redis.type(key)]?.()) ?? null);
  }

  it('exports every record of an account, refuses to erase it while a sale runs, and later removes it everywhere', async () => {
    const buyer = api.buyer(`person-of-${randomUUID()}`);
    const { accountId } = buyer;
    const path = `/persons/${accountId}`;
    const terms = { limits: { perAccount: 3 }, audience: { accounts: [accountId] } };
    const sale = await api.armedSale([{ perAccount: 2 }], terms);
    const { reservationId } = expectStatus(
      202,
      await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]),
    );
    await buyer.until(reservationId, ['ORDERED']);
    const recipient = { name: `Ann of ${accountId}`, postalCode: '01067' };
    const place = `/v1/orders/${reservationId}/recipient`;
    expectStatus(200, await api.call('PUT', place, { token: buyer.token, body: recipient }));
    await buyer.pay(reservationId);
    expectStatus(
      200,
      await api.admin('operator', 'PUT', `/block-list/${accountId}`, { reason: `${accountId} resells` }),
    );
    expectStatus(204, await api.admin('operator', 'DELETE', `/block-list/${accountId}`));
    expect((await api.call('GET', '/v1/admin/audit-log', { token: buyer.token })).status).toBe(403);
    await eventually(async () => {
      const { records } = expectStatus(200, await api.admin('operator', 'GET', path));
      const full = Object.keys(records).filter((place) => records[place].length > 0);
      expect(full).toEqual(expect.arrayContaining(['orders.orders', 'orders.account_usage', 'fulfilment.recipient']));
      expect(records['fulfilment.recipient']).toEqual([{ rid: reservationId, ...recipient }]);
      // The gateway reports refused requests a little later; a report after the erasure would name the account again.
      const { items } = expectStatus(200, await api.admin('auditor', 'GET', '/audit-log?limit=100'));
      expect(items).toContainEqual(expect.objectContaining({ action: 'refused', accountId }));
      // `personalData` lists every place that has the account, except outboxes, which have it only for a moment.
      expect((await placesOf(accountId)).filter((place) => !(place in personalData))).toEqual([]);
    });

    expect((await api.admin('operator', 'DELETE', path)).body).toMatchObject({
      code: 'INVALID_TRANSITION',
      state: 'sale-running',
    });
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${sale.id}/close`));
    await eventually(async () =>
      expect((await api.admin('operator', 'DELETE', path)).body).toMatchObject({ state: 'settling' }),
    );
    // An account can be erased a minute after its last order has changed, so the test makes the order older.
    await sql.query(`ALTER TABLE orders.orders DISABLE TRIGGER orders_transition`);
    await sql.query(`UPDATE orders.orders SET updated_at = updated_at - interval '2 minutes' WHERE account_id = $1`, [
      accountId,
    ]);
    await sql.query(`ALTER TABLE orders.orders ENABLE TRIGGER orders_transition`);
    // The goods are not shipped yet.
    expect((await api.admin('operator', 'DELETE', path)).body).toMatchObject({
      state: 'order-open',
      orders: [reservationId],
    });
    expect(expectStatus(200, await api.admin('operator', 'DELETE', `${path}?unfinished=abandon`))).toEqual({
      accountId,
      kept: [],
    });

    expect(await placesOf(accountId)).toEqual([]);
    expect((await sql.query('SELECT FROM fulfilment.recipient WHERE rid = $1', [reservationId])).rowCount).toBe(0);
    await eventually(async () => expect(await api.audit(sale.id)).toMatchObject({ verdict: 'clean' }));
    const { items } = expectStatus(200, await api.admin('auditor', 'GET', '/audit-log?limit=100'));
    expect(items.filter(({ intact }: { intact: boolean }) => !intact)).toEqual([]);
    expect(items).toContainEqual(
      expect.objectContaining({ action: 'erase-person', subject: expect.stringMatching(/^person-[0-9a-f]{32}$/) }),
    );
  });

  it('keeps an active block, and the accounts of staff in the audit log', async () => {
    const accountId = `staff-${randomUUID()}`;
    const token = api.as(accountId, 'operator');
    expectStatus(200, await api.call('PUT', `/v1/admin/block-list/${accountId}`, { token, body: {} }));
    const { kept } = expectStatus(200, await api.admin('operator', 'DELETE', `/persons/${accountId}`));
    expect(kept.map(({ place }: { place: string }) => place)).toEqual(['promotion.block_list', 'promotion.pseudonym']);
  });
});
