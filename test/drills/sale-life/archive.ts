import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { Redis } from 'ioredis';
import { Client } from 'pg';
import type { CrashPoint } from '@floodgate/platform';
import { Crashes } from '../../../tools/chaos/src/crashes.js';
import { crashDirOf } from '../../../tools/local-platform/src/supervisor/test-platform.js';
import { Api, expectStatus } from '../../support/api.js';
import { age, certificateOf, untilArchived } from '../../support/samples/archived-sale.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';

const patience = { timeoutMs: 90_000 };

/** @param started returns a platform whose order service has crash points */
export function archiveTests(started: () => Platform): void {
  let platform: Platform;
  let api: Api;
  let redis: Redis;
  let database: Client;
  let crashes: Crashes;
  beforeAll(async () => {
    platform = started();
    api = new Api(platform.run);
    const pid = (): number => platform.run.services.find(({ name }) => name === 'order')!.pid;
    crashes = new Crashes(crashDirOf(platform.stateDir), pid);
    redis = new Redis(platform.run.redis.url);
    database = new Client({ connectionString: platform.run.postgres.url });
    await database.connect();
  });
  afterAll(async () => {
    redis?.disconnect();
    await database?.end();
  });

  const keysOf = (saleId: string): Promise<string[]> => redis.keys(`{${saleId}:*`);

  /** Creates and closes a sale with a paid order and a cancelled one. */
  async function playedSale() {
    const sale = await api.armedSale([{ quota: 2 }]);
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const buyer = api.buyer();
    const other = api.buyer();
    const key = randomUUID();
    const entryToken = await buyer.entryToken(sale.id);
    const paid = expectStatus(202, await buyer.reserve(sale.id, items, { key, entryToken })).reservationId as string;
    const cancelled = expectStatus(202, await other.reserve(sale.id, items)).reservationId;
    await Promise.all([buyer.until(paid, ['ORDERED']), other.until(cancelled, ['ORDERED'])]);
    await buyer.pay(paid);
    expectStatus(202, await other.cancel(cancelled));
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${sale.id}/close`));
    return { saleId: sale.id, buyer, paid, repeat: () => buyer.reserve(sale.id, items, { key, entryToken }) };
  }

  /** Kills the order service at a crash point, and waits until it is dead. */
  async function diesAt(
    point: CrashPoint,
    { act, nth = 1, quietMs = 0 }: { act?: () => Promise<unknown>; nth?: number; quietMs?: number },
  ): Promise<void> {
    const before = crashes.hits(point);
    await crashes.arm('order', point, nth, quietMs);
    await act?.();
    await eventually(() => expect(crashes.hits(point)).toBe(before + 1), patience);
  }

  it('also if the order service dies before and after the keys are deleted, and in the middle of a purge', async () => {
    const { saleId, buyer, paid, repeat } = await playedSale();
    expect((await repeat()).status).toBe(202);
    expect((await keysOf(saleId)).length).toBeGreaterThan(4);
    await diesAt('archive.after-commit', { act: () => age(database, saleId) });
    expect((await keysOf(saleId)).length).toBeGreaterThan(4);
    // No signal is needed: the service is just starting, and reads the file with the crash point then.
    await diesAt('archive.after-redis', { quietMs: Infinity });
    await eventually(async () => expect(await keysOf(saleId)).toEqual([]), patience);
    await untilArchived(database, saleId);

    expect(expectStatus(200, await buyer.reservation(paid))).toMatchObject({ state: 'PAID' });
    const explained = await api.call('GET', `/v1/reservations/${paid}/explain`, { token: buyer.token });
    expect(expectStatus(200, explained)).toMatchObject({ state: 'PAID', entries: expect.any(Array) });
    await eventually(
      async () =>
        expect(await api.audit(saleId)).toMatchObject({ verdict: 'clean', lost: 0, redisEqualsPostgres: true }),
      patience,
    );
    // Archiving deletes idempotency keys, so the repeated request is refused like any other.
    await eventually(async () => {
      const again = await repeat();
      expect([again.status, again.body.code]).toEqual([409, 'SALE_ENDED']);
    }, patience);
    expect(expectStatus(200, await api.call('GET', `/v1/sales/${saleId}`))).toMatchObject({
      state: 'ENDED',
      items: [{ remaining: 0 }],
    });
    expect(await keysOf(saleId)).toEqual([]);
    await purges(saleId);
    expect((await buyer.reservation(paid)).status).toBe(404);
  }, 240_000);

  async function purges(saleId: string): Promise<void> {
    const proof = await certificateOf(api, saleId);
    const purge = async () => api.admin('operator', 'POST', `/sales/${saleId}/purge?unfinished=abandon`, proof);
    // The service dies between two statements that delete rows.
    await diesAt('purge.after-step', { act: purge, nth: 5 });
    await eventually(async () => expect(expectStatus(200, await purge())).toMatchObject({ state: 'purged' }), patience);

    const rowsIn = async (table: string): Promise<number | null> =>
      (await database.query(`SELECT FROM ${table} WHERE sale_id = $1`, [saleId])).rowCount;
    for (const table of ['orders.orders', 'orders.ledger', 'orders.sale']) expect(await rowsIn(table)).toBe(0);
    // The other services learn of the purge from a message.
    await eventually(async () => expect(await rowsIn('notification.digest_sale')).toBe(0), patience);
    expect((await api.admin('auditor', 'GET', `/sales/${saleId}/audit`)).status).toBe(404);
    await eventually(async () =>
      expect(expectStatus(200, await api.admin('operator', 'GET', `/sales/${saleId}`))).toMatchObject({
        state: 'ENDED',
        purgedAt: expect.any(String),
      }),
    );
    expect(expectStatus(200, await api.call('GET', `/v1/sales/${saleId}`))).toMatchObject({ state: 'ENDED' });
  }
}
