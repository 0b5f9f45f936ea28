import { expect } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { packItems, deriveRid, retryDelaysMs } from '@floodgate/contracts';
import { MessagingHarness } from '@floodgate/platform/testing';
import type { Client } from 'pg';
import { inPostgres } from '../../../tools/local-platform/src/infra/in-servers.js';
import { Api, expectStatus, nextPoll } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';
import { age, untilArchived } from '../../support/samples/archived-sale.js';

type Sale = Awaited<ReturnType<Api['armedSale']>>;

/** Several times the messages that the broker delivers to the order service at once. */
const backlog = { messages: 1_000, size: 2, reservations: 2_000 };
/** Orders of another sale, one after the other, whose messages are behind the whole backlog. */
const ordersBeside = 20;
const patience = { timeoutMs: 90_000 };

/** Locks a lane as a forgotten transaction does. The lock ends only after the other sales have done their work. */
export function expectLockedLaneAlone(platform: Platform): Promise<void> {
  return inPostgres(platform.run.postgres.url, async (sql) => {
    const api = new Api(platform.run);
    const isClean = ({ id }: Sale, item: object): Promise<void> =>
      eventually(async () => expect(await api.audit(id)).toMatchObject({ verdict: 'clean', items: [item] }), patience);
    const [locked, selling, ended] = await Promise.all([
      api.armedSale([{ quota: backlog.reservations }]),
      api.armedSale([{ quota: ordersBeside }]),
      api.armedSale([{ quota: 2 }]),
    ]);
    const early = await buy(api, ended);
    await early.buyer.pay(early.id);

    await sql.query('SELECT pg_advisory_lock(hashtextextended($1, 0))', [locked.id]);
    await flood(platform, locked);
    const archive = async (): Promise<void> => {
      expectStatus(200, await api.admin('operator', 'POST', `/sales/${ended.id}/close`));
      await isClean(ended, { sold: 1, available: 1 });
      await age(sql, ended.id);
      await untilArchived(sql, ended.id);
    };
    await Promise.all([sellOut(api, selling), archive()]);
    expect(await ordersOf(sql, locked)).toBe(0);
    expect(await api.audit(locked.id)).toMatchObject({ verdict: 'unknown' });

    await sql.query('SELECT pg_advisory_unlock_all()');
    await eventually(async () => expect(await ordersOf(sql, locked)).toBe(backlog.reservations), patience);
    await isClean(locked, { held: backlog.reservations, available: 0 });
    await isClean(selling, { held: ordersBeside });
    expect((await sql.query('SELECT FROM orders.dead_letter')).rowCount).toBe(0);
  });
}

/** Resolves when the buyer sees the order, with the time since the 202. */
async function buy(api: Api, sale: Sale) {
  const buyer = api.buyer();
  const response = await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]);
  const acceptedAtMs = performance.now();
  const id: string = expectStatus(202, response).reservationId;
  await buyer.until(id, ['ORDERED'], patience.timeoutMs);
  return { buyer, id, tookMs: Math.round(performance.now() - acceptedAtMs) };
}

/** Prints how long the buyers have waited for their orders. */
async function sellOut(api: Api, sale: Sale): Promise<void> {
  const waitsMs: number[] = [];
  for (; waitsMs.length < ordersBeside; await nextPoll()) waitsMs.push((await buy(api, sale)).tookMs);
  waitsMs.sort((a, b) => a - b);
  process.stdout.write(
    `orders beside a locked lane: median ${waitsMs[ordersBeside / 2]} ms, longest ${waitsMs.at(-1)} ms\n`,
  );
}

/** Sends batches of attempts as gateways do. By HTTP, a slow machine could not reserve so many before backpressure refuses buyers. */
async function flood({ namespace, run }: Platform, { id: saleId, items }: Sale): Promise<void> {
  const gateway = await (await MessagingHarness.start({ url: run.rabbitmq.url, namespace, retryDelaysMs })).ready();
  const attempt = (accountId: string) => ({
    rid: deriveRid(saleId, 'secret', accountId, 'key'),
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
  try {
    await Promise.all([send(backlog.messages / 2), send(backlog.messages / 2)]);
  } finally {
    await gateway.close();
  }
}

const ordersOf = async (sql: Client, { id }: Sale): Promise<number | null> =>
  (await sql.query('SELECT FROM orders.orders WHERE sale_id = $1', [id])).rowCount;
