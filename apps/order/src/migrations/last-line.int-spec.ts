import { randomUUID } from 'node:crypto';
import { sqlState } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { RefundStore } from '../payment/money-records/refund.store.js';
import { PurchaseFixture } from '../support/purchase-fixture.js';

let at: PurchaseFixture;
let sale: string;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  sale = await at.sale({ items: [{ quota: 5 }] });
});
afterAll(() => at.drop());

const refusal = (statement: string, values: unknown[]) =>
  at.database.query(statement, values).then(
    () => 'accepted',
    (error: unknown) => sqlState(error),
  );

async function order(): Promise<string> {
  const reservation = at.reservation(sale);
  await at.place(sale, [reservation]);
  return reservation.rid;
}

async function payment(rid: string, state: string, pays = false): Promise<string> {
  const paymentId = `pay-${randomUUID()}`;
  await at.database.query(
    `INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state, pays) VALUES ($1, $2, $3, 'sandbox', 250, 'GBP', $4, $5)`,
    [paymentId, sale, rid, state, pays],
  );
  return paymentId;
}

const duplicate = (
  paymentId: string,
) => `INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state, pays)
  SELECT payment_id || '-2', sale_id, rid, provider, amount, currency, state, pays FROM payment WHERE payment_id = '${paymentId}'`;

// The code checks all of this first. These constraints protect the data if the code has a bug.
describe('Postgres refuses', () => {
  it('more units than the allotment, and fewer than none', async () => {
    for (const counters of [
      'held = allotment + 1',
      'sold = allotment - held + 1',
      'burned = allotment - held - sold + 1',
      'held = -1',
    ]) {
      expect(await refusal(`UPDATE lane_item SET ${counters} WHERE sale_id = $1`, [sale])).toBe('23514');
    }
  });

  it('a second open payment of an order, and a second payment that pays for it', async () => {
    expect(await refusal(duplicate(await payment(await order(), 'OPEN')), [])).toBe('23505');
    expect(await refusal(duplicate(await payment(await order(), 'CAPTURED', true)), [])).toBe('23P01');
  });
});

describe('a refund that is requested several times at once', () => {
  it('is stored once', async () => {
    const paymentId = await payment(await order(), 'CAPTURED');
    const refunds = new RefundStore(at.database);
    let second: Promise<unknown> | undefined;
    await at.tx(async (tx) => {
      await refunds.request(tx, [paymentId], 'for one reason');
      let hasEnded = false;
      second = at.tx((other) => refunds.request(other, [paymentId], 'for another')).finally(() => (hasEnded = true));
      // The first request is committed only after the second one has looked for earlier refunds.
      const waiting = 'SELECT 1 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))';
      await eventually(async () => expect(hasEnded || (await tx.query(waiting)).length > 0).toBe(true));
    });
    await second;
    expect(await at.database.query('SELECT state FROM refund WHERE payment_id = $1', [paymentId])).toEqual([
      { state: 'WAITING' },
    ]);
  });
});
