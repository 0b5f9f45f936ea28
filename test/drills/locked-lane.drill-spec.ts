import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { packItems, reservationId, retryDelaysMs } from '@floodgate/contracts';
import { MessagingHarness } from '@floodgate/platform/testing';
import { Client } from 'pg';
import { Api, expectStatus, nextPoll } from '../support/api.js';
import { age, untilArchived } from '../support/samples/archived-sale.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';

type Sale = Awaited<ReturnType<Api['armedSale']>>;

const lockedMs = 60_000;
const backlog = { messages: 1_000, size: 20, reservations: 20_000 };
const patience = { timeoutMs: 90_000 };

describe('promise: no sale holds up another', () => {
  let platform: Platform;
  let api: Api;
  let gateway: MessagingHarness;
  let sql: Client;
  let holder: Client;
  beforeAll(async () => {
    platform = await startPlatform();
    api = new Api(platform.run);
    const { namespace, run } = platform;
    gateway = await (await MessagingHarness.start({ url: run.rabbitmq.url, namespace, retryDelaysMs })).ready();
    sql = new Client(run.postgres.url);
    holder = new Client(run.postgres.url);
    await Promise.all([sql.connect(), holder.connect()]);
  });
  afterAll(async () => {
    await Promise.all([sql?.end(), holder?.end(), gateway?.close()]);
    await platform?.stop();
  });

  /** Resolves when the buyer sees the order, with the time since the 202. */
  async function buy(sale: Sale) {
    const buyer = api.buyer();
    const response = await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]);
    const acceptedAtMs = performance.now();
    const reservationId = expectStatus(202, response).reservationId as string;
    await buyer.until(reservationId, ['ORDERED'], patience.timeoutMs);
    return { buyer, rid: reservationId, tookMs: performance.now() - acceptedAtMs };
  }

  /** Sends batches of attempts as gateways do. By HTTP, a slow machine could not reserve so many before backpressure refuses buyers. */
  async function flood({ id: saleId, items }: Sale): Promise<void> {
    const attempt = (accountId: string) => ({
      rid: reservationId(saleId, 'secret', accountId, 'key'),
      accountId,
      ipHash: '',
      gate: 'clear' as const,
      items: packItems([{ itemId: items[0]!.id, quantity: 1 }]),
    });
    const send = async (batches: number): Promise<void> => {
      for (let sent = 0; sent < batches; sent++) {
        const attempts = Array.from({ length: backlog.size }, () => attempt(randomUUID()));
        const request = { saleId, lane: 0, deadlineAtMs: Date.now() + 30_000, attempts };
        const { results } = await gateway.client.request('reserve', request, patience);
        expect(results.filter(({ word }) => word !== 'reserved')).toEqual([]);
      }
    };
    await Promise.all([send(backlog.messages / 2), send(backlog.messages / 2)]);
  }

  const ordersOf = async ({ id }: Sale): Promise<number | null> =>
    (await sql.query('SELECT FROM orders.orders WHERE sale_id = $1', [id])).rowCount;
  const isClean = ({ id }: Sale, item: object): Promise<void> =>
    eventually(async () => expect(await api.audit(id)).toMatchObject({ verdict: 'clean', items: [item] }), patience);

  it('while a lane is locked for a minute, another sale sells, and an ended one is audited and archived', async () => {
    const [locked, selling, ended] = await Promise.all([
      api.armedSale([{ quota: backlog.reservations }]),
      api.armedSale([{ quota: 10_000 }]),
      api.armedSale([{ quota: 2 }]),
    ]);
    const { buyer, rid: reservationId } = await buy(ended);
    await buyer.pay(reservationId);
    await buy(selling);

    await holder.query('SELECT pg_advisory_lock(hashtextextended($1, 0))', [locked.id]);
    const untilMs = performance.now() + lockedMs;
    const waitsMs: number[] = [];
    const archiving = { isDone: false };
    const sell = async (): Promise<void> => {
      for (; !archiving.isDone || performance.now() < untilMs; await nextPoll())
        waitsMs.push((await buy(selling)).tookMs);
    };
    const floodAndArchive = async (): Promise<void> => {
      await flood(locked);
      expectStatus(200, await api.admin('operator', 'POST', `/sales/${ended.id}/close`));
      await isClean(ended, { sold: 1, available: 1 });
      await age(sql, ended.id);
      await untilArchived(sql, ended.id);
    };
    await Promise.all([sell(), sell(), floodAndArchive().finally(() => (archiving.isDone = true))]);
    expect(await ordersOf(locked)).toBe(0);
    expect(await api.audit(locked.id)).toMatchObject({ verdict: 'unknown' });

    await holder.query('SELECT pg_advisory_unlock_all()');
    await eventually(async () => expect(await ordersOf(locked)).toBe(backlog.reservations), patience);
    await isClean(locked, { held: backlog.reservations, available: 0 });
    await isClean(selling, { held: waitsMs.length + 1 });
    expect((await sql.query('SELECT FROM orders.dead_letter')).rowCount).toBe(0);
    const sorted = waitsMs.map(Math.round).toSorted((a, b) => a - b);
    process.stdout.write(
      `${sorted.length} orders beside a locked lane: median ${sorted[sorted.length >> 1]} ms, longest ${sorted.at(-1)} ms\n`,
    );
    expect(sorted.filter((ms) => ms > 1_000)).toEqual([]);
  }, 360_000);
});
