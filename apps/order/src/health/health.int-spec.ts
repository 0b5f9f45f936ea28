import type { OrderReading } from '@floodgate/contracts';
import { Jobs, metrics } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import pg from 'pg';
import { ProviderOutages } from '../payment/provider/provider-outages.js';
import { OrderHarness } from '../support/order-harness.js';

let at: OrderHarness;
beforeAll(async () => void (at = await OrderHarness.start()));
afterAll(() => at.stop());

const untilReading = (expected: Record<string, unknown>, isSelling = false): Promise<OrderReading> =>
  eventually(async () => {
    const reading = await at.service.client.request('read-order-health', { isSelling });
    expect(reading).toMatchObject(expected);
    return reading;
  });

describe("the order service's health reading", () => {
  it('pings a provider only during a sale, and reports it down only once our own probe has failed', async () => {
    const probe = () => at.service.get(ProviderOutages).run();
    await untilReading({ providers: [{ name: 'sandbox', downSeconds: null, isResponding: false }] });
    at.provider.away = true;
    await eventually(async () => {
      await at.service.client.request('read-order-health', { isSelling: true });
      await probe();
      expect(await metrics.metrics()).toContain('floodgate_provider_down{provider="sandbox"} 1');
    });
    await untilReading({ providers: [{ downSeconds: expect.any(Number) }] });
    at.provider.away = false;
    await eventually(async () => {
      await probe();
      expect(await metrics.metrics()).toContain('floodgate_provider_down{provider="sandbox"} 0');
    });
    await untilReading({ providers: [{ downSeconds: null, isResponding: true }] }, true);
  });

  it('names a locked table and counts the winners, even while the whole pool waits for the lock', async () => {
    const { saleId } = await at.sale();
    await at.service.get(Jobs).stop('queues');
    await at.database.query(
      `INSERT INTO queue_grant (sale_id, rid, account_id, ip_hash, items, sent_at_ms, granted_at)
       VALUES ($1, 'rid', 'ann', '', '[]', 0, now() - interval '1 hour')`,
      [saleId],
    );
    const stranger = new pg.Client({ connectionString: at.service.place.databaseUrl });
    await stranger.connect();
    await stranger.query('BEGIN; LOCK TABLE orders.orders; LOCK TABLE orders.payment IN ROW EXCLUSIVE MODE');
    const patient = 'SET LOCAL lock_timeout = 0; SET LOCAL statement_timeout = 0; SELECT FROM orders';
    const waiting = Promise.allSettled(Array.from({ length: 10 }, () => at.database.query(patient)));
    try {
      const { winners, postgres } = await untilReading({
        postgres: { lockedTables: ['orders.orders'], lockingPids: [expect.any(Number)], lockWaits: { count: 10 } },
        winners: [{ saleId, count: 1 }],
        failedWrites: { order: expect.stringContaining('lock timeout') },
      });
      expect([Math.round(winners![0]!.ageSeconds / 3_600), postgres!.lockWaits.ageSeconds < 60]).toEqual([1, true]);
    } finally {
      await stranger.end();
      await waiting;
    }
    const { failedWrites } = await untilReading({
      postgres: { lockedTables: [] },
      outbox: { count: 0 },
      brokerFault: null,
    });
    expect(failedWrites).toEqual({});
  });

  it('names the queue of a poison message', async () => {
    await at.service.publisher.publishJson('place-order', '{"saleId":7}');
    const { deadLetters } = await untilReading({ deadLetters: [{ count: 1 }] });
    expect(deadLetters).toMatchObject([{ queue: 'order.place-order', saleIds: [] }]);
  });
});
