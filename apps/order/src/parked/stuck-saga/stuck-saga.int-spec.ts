import { randomUUID } from 'node:crypto';
import { Jobs, metrics } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { ReacquisitionStore } from '../../payment/money-records/reacquisition.store.js';
import { accepted } from '../../support/accepted.js';
import { OrderHarness, type Placed } from '../../support/order-harness.js';
import { stuckKinds } from './stuck-saga.store.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start();
});
beforeEach(() => {
  at.provider.away = false;
});
afterAll(() => at.stop());

async function list(limit = 100, cursor: string | null = null) {
  return accepted(await at.service.client.request('listSagas', callOf({ query: { limit, cursor } })));
}

const entryOf = async ({ rid }: Placed) => (await list()).items.find(({ orderId }) => orderId === rid);

/** An order of each kind that cannot proceed while the provider is down. */
const stuck = {
  closing: async () => {
    at.provider.away = false;
    const placed = await at.order();
    await at.payment(placed);
    at.provider.away = true;
    await at.database.query('UPDATE orders SET pay_by = clock_timestamp() WHERE rid = $1', [placed.rid]);
    return placed;
  },
  refunding: async () => {
    at.provider.away = false;
    const placed = await at.order();
    const { paymentId } = await at.payment(placed);
    at.provider.settle(paymentId, 'captured');
    at.provider.away = true;
    await at.database.transaction(async (tx) => {
      await at.purchaseService.markPaid(tx, placed.saleId, [placed.rid]);
      await tx.query(`UPDATE payment SET state = 'CAPTURED', pays = true WHERE payment_id = $1`, [paymentId]);
      await at.orders.startRefunding(tx, placed.saleId, [placed.rid], 'sale-withdrawn');
    });
    return placed;
  },
  // No service answers reserve requests in this test.
  reacquiring: async () => {
    const placed = await at.orderIn('CLOSED', { sale: await at.sale({ latePayment: 'reacquire' }) });
    const paymentId = `pay-${randomUUID()}`;
    await at.database.transaction(async (tx) => {
      await tx.query(
        `INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state)
         VALUES ($1, $2, $3, 'sandbox', 250, 'GBP', 'CAPTURED')`,
        [paymentId, placed.saleId, placed.rid],
      );
      await at.service.get(ReacquisitionStore).decide(tx, placed.saleId, [{ paymentId, rid: placed.rid }]);
    });
    return placed;
  },
  parked: () => at.orderIn('STUCK'),
} as const satisfies Record<(typeof stuckKinds)[number], () => Promise<Placed>>;

describe('a stuck saga', () => {
  it.each(['closing', 'refunding'] as const)(
    'is listed while it is %s, retried, and finished when the cause is gone',
    async (kind) => {
      const placed = await stuck[kind]();
      await eventually(async () => {
        const entry = await entryOf(placed);
        expect(entry).toMatchObject({
          kind,
          saleId: placed.saleId,
          orderState: kind.toUpperCase(),
          lastError: expect.stringContaining('away'),
        });
        expect(entry!.attempts).toBeGreaterThan(1);
        expect(Date.parse(entry!.nextAttemptAt!)).toBeGreaterThan(Date.parse(entry!.since));
      });
      at.provider.away = false;
      await eventually(async () => expect((await at.row(placed)).state).toBe('CLOSED'));
      await eventually(async () => expect(await entryOf(placed)).toBeUndefined());
    },
    60_000,
  );

  it('is listed while a late payment waits for new units', async () => {
    const placed = await stuck.reacquiring();
    await eventually(async () => {
      expect(await entryOf(placed)).toMatchObject({
        kind: 'reacquiring',
        orderState: 'CLOSED',
        reason: 'payment-timeout',
        paymentId: expect.any(String),
        lastError: expect.any(String),
      });
    });
  });

  it('is listed while its order is parked, with the details of the dead letter', async () => {
    const placed = await stuck.parked();
    await at.database.query(
      `INSERT INTO dead_letter (id, queue, name, message_id, body, reason, first_error, last_error, attempts,
         reservation_ids, close_at, occurred_at)
       VALUES ($1, 'order.place-order', 'place-order', $1, '', 'attempts-exhausted', 'first', 'it cannot be', 8, $2,
         clock_timestamp() + interval '1 hour', clock_timestamp())`,
      [`dl-${randomUUID()}`, [placed.rid]],
    );
    expect(await entryOf(placed)).toMatchObject({
      kind: 'parked',
      orderState: 'STUCK',
      attempts: 8,
      lastError: 'it cannot be',
      nextAttemptAt: expect.any(String),
    });
    await at.cancel(placed);
    expect(await entryOf(placed)).toBeUndefined();
  });

  it('is counted in the metrics by kind, with the age of the oldest', async () => {
    const valueOf = (text: string, metric: string, kind: string): number =>
      Number(new RegExp(`${metric}\\{[^}]*kind="${kind}"[^}]*\\} (\\S+)`).exec(text)?.[1]);
    for (const kind of stuckKinds) {
      await stuck[kind]();
      // Check this order before the next one is created: the provider then works for a moment, and this order may end.
      await eventually(async () => {
        await at.service.get(Jobs).run('stuck-saga-gauge');
        const text = await metrics.metrics();
        expect(valueOf(text, 'floodgate_sagas_stuck', kind)).toBeGreaterThan(0);
        expect(valueOf(text, 'floodgate_saga_stuck_oldest_seconds', kind)).toBeGreaterThan(0);
      });
    }
  });

  it.each(['closing', 'refunding'] as const)(
    'is retried within the maximum delay while it is %s, after any number of failures',
    async (kind) => {
      const placed = await stuck[kind]();
      await eventually(async () => expect((await entryOf(placed))?.attempts).toBeGreaterThan(0));
      await at.database.query(
        'UPDATE orders SET close_attempts = 1000, next_attempt_at = clock_timestamp() WHERE rid = $1',
        [placed.rid],
      );
      await at.database.query('UPDATE refund SET attempts = 1000, next_attempt_at = clock_timestamp() WHERE rid = $1', [
        placed.rid,
      ]);
      await eventually(async () => expect((await entryOf(placed))?.attempts).toBeGreaterThan(1_000));
      const { nextAttemptAt } = (await entryOf(placed))!;
      expect(Date.parse(nextAttemptAt!) - Date.now()).toBeLessThan(120_000);
    },
  );

  it('is listed page by page, the oldest first, each once', async () => {
    at.provider.away = true;
    for (let n = 0; n < 5; n++) await stuck.parked();
    const whole = (await list()).items.map(({ orderId, paymentId }) => `${orderId} ${paymentId}`);
    const paged: string[] = [];
    for (let cursor: string | null = null, first = true; first || cursor !== null; first = false) {
      const page = await list(2, cursor);
      paged.push(...page.items.map(({ orderId, paymentId }) => `${orderId} ${paymentId}`));
      cursor = page.nextCursor;
    }
    expect(paged).toEqual(whole);
    expect(
      await at.service.client.request('listSagas', callOf({ query: { limit: 2, cursor: 'made up' } })),
    ).toMatchObject({
      ok: false,
      code: 'INVALID_REQUEST',
    });
  });
});

describe('a payment notice that cannot be handled', () => {
  it('does not block the closing of other orders', async () => {
    const sale = await at.sale();
    const [poison, ...others] = await Promise.all(Array.from({ length: 4 }, () => at.order(sale)));
    const { paymentId } = await at.payment(poison!);
    for (const other of others) await at.payment(other);
    at.provider.settle(paymentId, 'declined');
    await at.database.query(`
      CREATE FUNCTION refuse_notice() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION 'this notice cannot be handled'; END $$;
      CREATE TRIGGER refuse_notice BEFORE INSERT ON payment_event FOR EACH ROW
        WHEN (NEW.payment_id = '${paymentId}') EXECUTE FUNCTION refuse_notice();`);
    await at.database.query('UPDATE orders SET pay_by = clock_timestamp() WHERE sale_id = $1', [sale.saleId]);
    await eventually(async () => {
      for (const other of others) expect(await at.state(other)).toBe('CLOSED payment-timeout');
    });
    await eventually(async () =>
      expect(await entryOf(poison!)).toMatchObject({
        kind: 'closing',
        lastError: expect.stringContaining('this notice cannot be handled'),
      }),
    );
    await at.database.query('DROP TRIGGER refuse_notice ON payment_event');
    await eventually(async () => expect((await at.row(poison!)).state).toBe('CLOSED'));
  });
});
