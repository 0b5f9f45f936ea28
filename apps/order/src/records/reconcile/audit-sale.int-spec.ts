import type { AuditView, SaleDocument } from '@floodgate/contracts';
import { QueueInspector } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import { fakeLanes, FakeSeckill } from '../../support/fake-seckill.js';
import { stallPlacing } from '../../support/locked-lane.js';
import { currency, OrderHarness, price, type Placed } from '../../support/order-harness.js';
import { AuditSale } from './audit-sale.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start();
  await at.withSeckill(FakeSeckill);
}, 30_000);
afterAll(() => at.stop());

async function audit(saleId: string): Promise<AuditView> {
  return accepted(await at.service.client.request('auditSale', callOf({ path: { id: saleId } })));
}

interface Scene {
  sale: SaleDocument;
  open: Placed;
  paid: Placed;
  closed: Placed;
  paymentId: string;
}

/** A sale with an open, a paid and a closed order, equal in all records. */
async function scene(): Promise<Scene> {
  const sale = await at.sale({ limits: { perAccount: 3, perIp: null } });
  fakeLanes.set(sale.saleId, {
    allotments: new Map([[sale.items[0]!.itemId, 10]]),
    rows: new Map(),
    relayLength: 0,
  });
  const open = await at.order(sale);
  const paid = await at.order(sale);
  const closed = await at.order(sale);
  const paymentId = (await at.payment(paid)).paymentId;
  at.provider.payments.set(paymentId, {
    paymentId,
    orderId: paid.rid,
    amount: { amount: price, currency },
    state: 'captured',
  });
  await at.database.transaction(async (tx) => {
    await at.purchaseService.markPaid(tx, sale.saleId, [paid.rid]);
    await tx.query(`UPDATE payment SET state = 'CAPTURED', pays = true WHERE payment_id = $1`, [paymentId]);
    await at.purchaseService.closeOrders(tx, sale.saleId, [closed.rid], 'payment-timeout');
  });
  // The audit can be clean before the last messages have reached Redis.
  const { rows } = fakeLanes.get(sale.saleId)!;
  await eventually(() =>
    expect([rows.get(paid.rid), rows.get(closed.rid)]).toMatchObject([{ settled: true }, { holds: false }]),
  );
  await eventually(async () => expect((await audit(sale.saleId)).findings).toEqual([]));
  return { sale, open, paid, closed, paymentId };
}

/** Gives each ledger entry a row of its own. */
const unpackLedger = `WITH packed AS (DELETE FROM ledger_batch RETURNING *)
  INSERT INTO ledger_row SELECT e.seq, b.sale_id, b.lane, e.operation_id, e.item_id, e.entry, e.quantity, e.free_after, b.at
  FROM packed b CROSS JOIN LATERAL ledger_entries(b.sale_id, b.id, b.lines) AS e`;

/** Changes rows that the service itself could not change, without triggers and checks. */
async function forced(...statements: string[]): Promise<void> {
  await at.database.transaction(async (tx) => {
    await tx.query('SET LOCAL session_replication_role = replica');
    for (const statement of statements) await tx.query(statement);
  });
}

describe('the audit', () => {
  it('is clean if all records agree', async () => {
    const { sale } = await scene();
    expect(await audit(sale.saleId)).toMatchObject({
      verdict: 'clean',
      saleId: sale.saleId,
      settling: 0,
      oversold: 0,
      lost: 0,
      duplicated: 0,
      unexplained: 0,
      redisEqualsPostgres: true,
      findings: [],
      items: [
        { itemId: sale.items[0]!.itemId, quota: 10, available: 8, held: 1, sold: 1, burned: 0, redisAvailable: 8 },
      ],
      payments: { captured: 1, refunded: 0 },
    });
  });

  it('answers NOT_FOUND for a sale that was never approved', async () => {
    expect(await at.service.client.request('auditSale', callOf({ path: { id: 'Nothing' } }))).toMatchObject({
      ok: false,
      code: 'NOT_FOUND',
    });
  });

  const errors: Record<string, { harm: (at: Scene) => unknown; says: Partial<AuditView>; finding: RegExp }> = {
    'units promised beyond the quota': {
      harm: ({ sale }) => forced(`UPDATE sale_item SET quota = 1 WHERE sale_id = '${sale.saleId}'`),
      says: { oversold: 1 },
      finding: /1 units promised beyond the quota of 1/,
    },
    'counters that differ from the ledger': {
      harm: ({ sale }) => forced(`UPDATE lane_item SET held = held + 1 WHERE sale_id = '${sale.saleId}'`),
      says: { oversold: 0, redisEqualsPostgres: false },
      finding: /held is 2, the ledger adds up to 1/,
    },
    'an order without its hold': {
      harm: ({ sale, open }) =>
        forced(
          unpackLedger,
          `DELETE FROM ledger_row WHERE sale_id = '${sale.saleId}' AND operation_id = '${open.rid}'`,
        ),
      says: { unexplained: 1 },
      finding: /order PENDING of 1, held 0/,
    },
    'a hold without an order': {
      harm: ({ sale, open }) => forced(`DELETE FROM orders WHERE sale_id = '${sale.saleId}' AND rid = '${open.rid}'`),
      says: { unexplained: 1, lost: 1 },
      finding: /order none of 0, held 1/,
    },
    'a hold that is open although its order is closed': {
      harm: ({ sale, closed }) =>
        forced(
          unpackLedger,
          `DELETE FROM ledger_row WHERE sale_id = '${sale.saleId}' AND operation_id = '${closed.rid}' AND entry = 'RELEASE'`,
        ),
      says: { unexplained: 1 },
      finding: /order CLOSED of 1, held 1, sold 0, released 0/,
    },
    'a paid order without its sale': {
      harm: ({ sale, paid }) =>
        forced(
          unpackLedger,
          `DELETE FROM ledger_row WHERE sale_id = '${sale.saleId}' AND operation_id = '${paid.rid}' AND entry = 'SELL'`,
        ),
      says: { unexplained: 1 },
      finding: /order PAID of 1, held 1, sold 0/,
    },
    'units held twice for one order': {
      harm: ({ sale, open }) =>
        forced(
          unpackLedger,
          `UPDATE ledger_row SET quantity = 2 WHERE sale_id = '${sale.saleId}' AND operation_id = '${open.rid}'`,
        ),
      says: { duplicated: 1 },
      finding: /order PENDING of 1, held 2/,
    },
    'an acknowledged reservation without an order': {
      harm: ({ sale }) => {
        const ghost = at.reserved(sale);
        fakeLanes
          .get(sale.saleId)!
          .rows.set(ghost.rid, { ...ghost.reservation, version: 0, holds: true, settled: false });
      },
      says: { lost: 1, redisEqualsPostgres: false },
      finding: /is reserved and has no order/,
    },
    'units that Redis keeps for a closed order': {
      harm: ({ sale, closed }) => {
        fakeLanes.get(sale.saleId)!.rows.get(closed.rid)!.holds = true;
      },
      says: { lost: 0, redisEqualsPostgres: false },
      finding: /holds units in Redis, its order does not/,
    },
    'an order that is missing in Redis': {
      harm: ({ sale, open }) => {
        fakeLanes.get(sale.saleId)!.rows.delete(open.rid);
      },
      says: { redisEqualsPostgres: false },
      finding: /has an order and is not in Redis/,
    },
    'a payment that the provider does not know': {
      harm: ({ paymentId }) => {
        at.provider.payments.delete(paymentId);
      },
      says: { unexplained: 1, payments: { captured: 0, refunded: 0 } },
      finding: /the provider's book does not have its payment/,
    },
    'a capture without an order': {
      harm: ({ open }) => {
        at.provider.payments.set('extra', {
          paymentId: 'extra',
          orderId: open.rid,
          amount: { amount: price, currency },
          state: 'captured',
        });
      },
      says: { unexplained: 1 },
      finding: /no order stands for it/,
    },
    'a buyer with more of a product than its limit allows': {
      harm: ({ sale, open, paid }) =>
        forced(
          `UPDATE sale_item SET per_account = 1, product_no = 1, product_limit = 1 WHERE sale_id = '${sale.saleId}'`,
          `UPDATE orders SET account_id = '${open.accountId}' WHERE rid = '${paid.rid}'`,
        ),
      says: {},
      finding: /the orders of an account hold 2 units of the product of \S+, 1 are allowed/,
    },
    'a wrong usage of an account limit': {
      harm: ({ sale, open }) =>
        forced(
          `UPDATE account_usage SET units = 0 WHERE sale_id = '${sale.saleId}' AND account_id = '${open.accountId}'`,
        ),
      says: {},
      finding: /an account uses 0 of the sale by its limit, but its orders hold 1/,
    },
  };

  it.each(Object.entries(errors))('finds %s', async (_name, { harm, says, finding }) => {
    const made = await scene();
    await harm(made);
    const view = await audit(made.sale.saleId);
    at.provider.payments.delete('extra');
    expect(view).toMatchObject({ verdict: 'broken', settling: 0, ...says });
    expect(view.findings.join('\n')).toMatch(finding);
  });

  it('is unknown while the webhook of a capture is late, until the poller has given up', async () => {
    const { sale, open } = await scene();
    const { paymentId } = await at.payment(open);
    at.provider.payments.get(paymentId)!.state = 'captured';
    const late = { verdict: 'unknown', unexplained: 0, findings: ['1 captured payments waiting for their notice'] };
    expect(await audit(sale.saleId)).toMatchObject(late);
    await forced(`UPDATE payment SET state = 'EXPIRED' WHERE payment_id = '${paymentId}'`);
    expect(await audit(sale.saleId)).toMatchObject(late);
    await forced(`UPDATE payment SET next_ask_at = 'infinity' WHERE payment_id = '${paymentId}'`);
    expect(await audit(sale.saleId)).toMatchObject({ verdict: 'broken', unexplained: 1 });
  });

  it('counts a payment of which a part went back', async () => {
    const { sale, paid } = await scene();
    const actor = { accountId: 'o-1', roles: ['operator'] };
    const part = { actor, rid: paid.rid, key: 'part', reason: 'scratched', amount: { amount: 50, currency } };
    accepted(await at.service.client.request('refund-order', part));
    const payments = { captured: 1, refunded: 0, partlyRefunded: 1 };
    await eventually(async () => expect(await audit(sale.saleId)).toMatchObject({ verdict: 'clean', payments }));
  });

  const unsettled: Record<string, { before: (at: Scene) => unknown; after?: () => unknown; open: RegExp }> = {
    'a reservation is in the relay': {
      before: ({ sale }) => {
        fakeLanes.get(sale.saleId)!.relayLength = 1;
      },
      open: /reservations in the relay/,
    },
    'an order is being closed': {
      before: async ({ sale, open }) => {
        at.provider.away = true;
        await at.payment(open).catch(() => undefined); // the provider is down, but the payment's row is written
        await at.database.transaction((tx) => at.orders.startClosing(tx, sale.saleId, [open.rid], 'payment-timeout'));
      },
      after: () => {
        at.provider.away = false;
      },
      open: /1 orders being closed/,
    },
    'the book cannot be read': {
      before: () => {
        at.provider.away = true;
      },
      after: () => {
        at.provider.away = false;
      },
      open: /book could not be read/,
    },
    'Redis cannot be read': { before: ({ sale }) => fakeLanes.delete(sale.saleId), open: /Redis could not be read/ },
  };

  it.each(Object.entries(unsettled))('is unknown while %s', async (_name, { before, after, open }) => {
    const made = await scene();
    await before(made);
    const view = await audit(made.sale.saleId);
    await after?.();
    expect(view.verdict).toBe('unknown');
    expect(view.findings.join('\n')).toMatch(open);
  });
});

describe('the audit, while messages are under way', () => {
  afterEach(() => void jest.restoreAllMocks());

  /** The broker says of each retry queue that it has a message. A real one would leave after some milliseconds. */
  const fillRetryQueues = (): unknown => jest.spyOn(at.service.get(QueueInspector), 'ready').mockResolvedValue(1);
  const laneOf = ({ sale }: Scene) => fakeLanes.get(sale.saleId)!;
  const publish = (sale: SaleDocument): Promise<unknown> =>
    at.service.publisher.publish('place-order', {
      saleId: sale.saleId,
      lane: 0,
      epoch: 1,
      reservations: [at.reserved(sale).reservation],
    });
  const unsettledIn = (...instances: OrderHarness[]): number =>
    instances.reduce((sum, { service }) => sum + service.get(QueueInspector).unsettled('order.place-order'), 0);

  it('waits for those of its own sale, and not for those of another', async () => {
    const made = await scene();
    const other = await scene();
    const stalled = stallPlacing(at, other.sale);
    try {
      await publish(other.sale);
      await eventually(() => expect(unsettledIn(at)).toBe(1));
      fillRetryQueues();
      expect(await audit(made.sale.saleId)).toMatchObject({ verdict: 'clean' });
      expect(await audit(other.sale.saleId)).toMatchObject({ verdict: 'unknown', settling: 1 });
      const isSettling = ({ sale }: Scene) => at.service.get(AuditSale).isSettling(sale.saleId);
      expect([await isSettling(made), await isSettling(other)]).toEqual([false, true]);
    } finally {
      await stalled.release();
    }
    await eventually(() => expect(unsettledIn(at)).toBe(0));
  });

  it('waits just after the close until Redis has closed too, and Postgres has its last reservation', async () => {
    const made = await scene();
    const isSettling = () => at.service.get(AuditSale).isSettling(made.sale.saleId, true);
    expect(await isSettling()).toBe(false);
    laneOf(made).mayAdmit = true;
    expect(await isSettling()).toBe(true);
    laneOf(made).mayAdmit = false;
    const { rid, reservation } = at.reserved(made.sale);
    laneOf(made).rows.set(rid, { ...reservation, version: 0, holds: true, settled: false });
    expect(await isSettling()).toBe(true);
  });

  /** `isSettling` is about units, so it ignores messages that move none. */
  const traces: Record<string, { leave: (made: Scene) => unknown; isSettling: boolean }> = {
    'a reservation has no order yet': {
      leave: (made) => {
        const { rid, reservation } = at.reserved(made.sale);
        laneOf(made).rows.set(rid, { ...reservation, version: 0, holds: true, settled: false });
      },
      isSettling: true,
    },
    'Redis does not know of a payment yet': {
      leave: (made) => (laneOf(made).rows.get(made.paid.rid)!.settled = false),
      isSettling: false,
    },
    'Redis does not know a closed order yet': {
      leave: (made) => laneOf(made).rows.delete(made.closed.rid),
      isSettling: false,
    },
    'Redis may have lost reservations': { leave: (made) => (laneOf(made).epoch = 2), isSettling: true },
    'an order is parked': {
      leave: async (made) => {
        const { rid } = await at.orderIn('STUCK', { sale: made.sale });
        await eventually(async () => {
          expect(laneOf(made).rows.has(rid)).toBe(true);
          expect(await audit(made.sale.saleId)).toMatchObject({ verdict: 'clean' });
        });
      },
      isSettling: false,
    },
  };

  it.each(Object.entries(traces))('waits for the queues of all sales if %s', async (_name, { leave, isSettling }) => {
    const made = await scene();
    await leave(made);
    fillRetryQueues();
    expect(await audit(made.sale.saleId)).toMatchObject({ verdict: 'unknown' });
    expect(await at.service.get(AuditSale).isSettling(made.sale.saleId)).toBe(isSettling);
  });

  it('waits for a reservation that Redis has lost and another instance has', async () => {
    const made = await scene();
    laneOf(made).epoch = 2;
    const instances = [at, await OrderHarness.start(undefined, at)];
    const stalled = instances.map((one) => stallPlacing(one, made.sale));
    try {
      await publish(made.sale);
      await eventually(() => expect(unsettledIn(...instances)).toBe(1));
      for (const { service } of instances)
        expect(await service.get(AuditSale).audit(made.sale.saleId)).toMatchObject({ verdict: 'unknown', settling: 1 });
    } finally {
      for (const one of stalled) await one.release();
      await instances[1]!.stop();
    }
  });
});
