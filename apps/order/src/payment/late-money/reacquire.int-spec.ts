import { randomUUID } from 'node:crypto';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { SellingGate } from '../../purchase/gate/selling-gate.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { SaleStore } from '../../stock/sale/sale.store.js';
import {
  LatePaymentHarness,
  reserveResponses,
  reserveAttempts,
  reserved,
  type LatePayment,
} from '../../support/late-payment-harness.js';
import { currency, price, type OrderHarness } from '../../support/order-harness.js';
import { paymentWebhook } from '../../support/payment-webhook.js';
import { ReacquisitionStore } from '../money-records/reacquisition.store.js';
import { PaymentWebhookHandler } from '../race/payment-webhook-handler.js';
import { LateMoney } from './late-money.js';
import { ReacquireJob } from './reacquire.job.js';
import { ReserveClient } from './reserve.client.js';

let harness: LatePaymentHarness;
let at: OrderHarness;
beforeAll(async () => {
  harness = await LatePaymentHarness.start();
  at = harness.at;
});
afterAll(() => harness.stop());

async function reprice({ sale: { saleId, items } }: LatePayment, newPrice: number): Promise<void> {
  const prices = [{ itemId: items[0]!.itemId, price: newPrice, listPrice: null, fromMs: Date.now() }];
  await at.database.transaction((tx) =>
    at.service.get(SaleStore).change(tx, { saleId, version: 5, state: 'ARMED', prices }),
  );
}

describe('late money (captured after its order was closed) in a sale that reserves the units again', () => {
  it('pays a new order for the same units, which is linked, announced, and explained in every record', async () => {
    const all = await harness.late();
    const { sale, old, renewed, paymentId } = all;
    await at.service.client.request('set-order-country', { rid: old.rid, country: 'AT' });
    expect(await harness.notify(all, 'captured')).toBe('late');
    await eventually(() => harness.expectReacquired(all));
    const countries = await at.database.query('SELECT country FROM order_country WHERE rid = $1', [renewed.rid]);
    expect(countries).toEqual([{ country: 'AT' }]);
    expect(await at.entries(old)).toEqual(['HOLD', 'RELEASE']);
    expect(await at.entries(renewed)).toEqual(['HOLD', 'SELL']);
    expect(reserveAttempts.filter(({ rid }) => rid === renewed.rid)[0]).toMatchObject({
      gate: 'readmitted',
      accountId: old.accountId,
    });
    expect([(await harness.orderView(old)).replacedBy, (await harness.orderView(renewed)).replaces]).toEqual([
      renewed.rid,
      old.rid,
    ]);
    const reservation = async ({ rid, accountId }: typeof old) => {
      const found = await at.service.client.request('get-reservation', { rid, accountId });
      return found.ok ? [found.value.replacedBy, found.value.replaces] : found;
    };
    expect([await reservation(old), await reservation(renewed)]).toEqual([
      [renewed.rid, undefined],
      [undefined, old.rid],
    ]);
    const list = await at.service.client.request('list-orders', { accountId: old.accountId, limit: 10, cursor: null });
    expect(
      list.ok && list.value.items.map(({ id, state, replacedBy, replaces }) => [id, state, replacedBy ?? replaces]),
    ).toEqual([
      [renewed.rid, 'PAID', old.rid],
      [old.rid, 'RELEASED', renewed.rid],
    ]);
    await eventually(() =>
      expect(harness.announced('order.replaced', old.rid)).toMatchObject([
        { state: 'RELEASED', replacedBy: renewed.rid },
      ]),
    );
    await eventually(async () =>
      expect(await harness.audit(sale.saleId)).toMatchObject({
        verdict: 'clean',
        findings: [],
        items: [{ held: 0, sold: 1, available: 2 }],
        payments: { captured: 1, refunded: 0 },
      }),
    );
    const [opened] = await at.database.query<{ key: string }>(
      'SELECT start_key AS key FROM payment WHERE payment_id = $1',
      [paymentId],
    );
    expect(await at.startPayment(old, { key: opened!.key })).toMatchObject({
      ok: true,
      value: { status: 201, replayed: true, payment: { paymentId } },
    });
    expect(await harness.notify(all, 'captured')).toBe('old-news');
    expect(harness.refundsOf(paymentId)).toEqual([]);
  });

  it('is refunded once a copy has taken the remaining stock', async () => {
    const all = await harness.late();
    await at.database.query('UPDATE sale SET stock_handed_over = true WHERE sale_id = $1', [all.sale.saleId]);
    await harness.notify(all, 'captured');
    await eventually(async () => expect(await harness.paymentNow(all.paymentId)).toMatchObject({ late: 'REFUNDED' }));
    expect(reserveAttempts.filter(({ rid }) => rid === all.renewed.rid)).toEqual([]);
  });

  it('pays a new order whose price was lowered meanwhile, and the difference goes back', async () => {
    const all = await harness.late();
    const { saleId } = all.sale;
    await reprice(all, price - 100);
    await harness.notify(all, 'captured');
    await eventually(async () => expect(await harness.paymentNow(all.paymentId)).toMatchObject({ refund: 'DONE' }));
    const { orders } = await at.service.client.request('describe-orders', { rids: [all.renewed.rid], actor: null });
    const money = { taken: { amount: price }, returned: { amount: 100 }, refunded: { amount: 0 } };
    expect(orders).toMatchObject([{ state: 'PAID', amount: { amount: price - 100 }, money }]);
    await eventually(async () => expect(await harness.audit(saleId)).toMatchObject({ verdict: 'clean' }));
  });

  it('keeps the offer of the first order, with its shipping fee and its terms, if the present one is dearer', async () => {
    const gbp = (amount: number) => ({ amount, currency });
    const shipping = { fee: gbp(390), freeFrom: null, countries: null };
    const merchantId = 'm-with-terms';
    const saveTerms = (version: string) =>
      at.database.query(
        'INSERT INTO offer_terms (merchant_id, terms, from_at) VALUES ($1, $2, to_timestamp($3::float8 / 1000))',
        [merchantId, { url: 'https://shop.example', version }, Date.now()],
      );
    await saveTerms('v1');
    const [raised, lowered] = await Promise.all([
      harness.late({ merchantId, shipping }),
      harness.late({ merchantId, shipping: { ...shipping, freeFrom: gbp(price) } }),
    ]);
    await saveTerms('v2');
    await reprice(raised, price + 100);
    // This price would lose the free shipping.
    await reprice(lowered, price - 1);
    for (const { old, paymentId } of [raised, lowered]) {
      const webhook = paymentWebhook(old, paymentId, 'captured', { amount: gbp((await at.row(old)).amount) });
      await at.service.get(PaymentWebhookHandler).handle('sandbox', webhook);
    }
    for (const late of [raised, lowered]) await eventually(() => harness.expectReacquired(late));
    const kept = { items: [{ price: gbp(price) }], terms: { version: 'v1' } };
    expect([await harness.orderView(raised.renewed), await harness.orderView(lowered.renewed)]).toMatchObject([
      { ...kept, amount: gbp(price + 390), shipping: gbp(390) },
      { ...kept, amount: gbp(price), shipping: gbp(0) },
    ]);
  });

  it.each(['sold-out', 'ended'] as const)(
    'is refunded once if the reservation is refused with %s, and the buyer is notified',
    async (word) => {
      const all = await harness.late();
      reserveResponses.set(all.renewed.rid, [{ word }]);
      await harness.notify(all, 'captured');
      await eventually(() => harness.expectRefunded(all, word));
      await eventually(() => expect(harness.announced('payment.returned', all.old.rid)).toHaveLength(1));
      expect(await at.orders.find(all.renewed.rid)).toBeNull();
      expect((await harness.orderView(all.old)).replacedBy).toBeUndefined();
      await eventually(async () =>
        expect(await harness.audit(all.sale.saleId)).toMatchObject({
          verdict: 'clean',
          payments: { captured: 1, refunded: 1 },
        }),
      );
    },
  );

  it.each(['unavailable', 'paused'] as const)('retries the reservation under the same id after %s', async (word) => {
    const all = await harness.late();
    reserveResponses.set(all.renewed.rid, [{ word }, reserved]);
    await harness.notify(all, 'captured');
    await eventually(() => harness.expectReacquired(all));
    expect(reserveAttempts.filter(({ rid }) => rid === all.renewed.rid).length).toBeGreaterThanOrEqual(2);
    expect(await at.units(all.sale)).toEqual({ held: 0, sold: 1, free: 2 });
  });

  it('takes one unit if the response is lost after the units were held', async () => {
    const all = await harness.late();
    reserveResponses.set(all.renewed.rid, [{ word: 'outcome-unknown', reserves: true }, { word: 'replayed' }]);
    await harness.notify(all, 'captured');
    await eventually(() => harness.expectReacquired(all));
    expect(await at.units(all.sale)).toEqual({ held: 0, sold: 1, free: 2 });
  });

  it('closes the new order before the refund if an earlier reserve request may have arrived', async () => {
    const all = await harness.late();
    reserveResponses.set(all.renewed.rid, [{ word: 'outcome-unknown' }, { word: 'sold-out' }]);
    await harness.notify(all, 'captured');
    await eventually(() => harness.expectRefunded(all, 'sold-out'));
    await expect(at.state(all.renewed)).resolves.toBe('CLOSED order-rejected');
    await harness.placeOrder(
      all.sale.saleId,
      reserveAttempts.find(({ rid }) => rid === all.renewed.rid)!,
    );
    const after = await at.order(all.sale);
    expect([await at.state(all.renewed), await at.state(after)]).toEqual(['CLOSED order-rejected', 'PENDING']);
    expect(await at.entries(all.renewed)).toEqual([]);
  });

  it('is refunded if the purchase service rejects the order after a successful reservation', async () => {
    const all = await harness.late({}, 1);
    const other = await at.order(all.sale);
    await harness.notify(all, 'captured');
    await eventually(() => harness.expectRefunded(all, 'the new order was CLOSED order-rejected'));
    expect([await at.state(all.renewed), await at.state(other)]).toEqual(['CLOSED order-rejected', 'PENDING']);
    expect(await at.units(all.sale)).toEqual({ held: 1, sold: 0, free: 0 });
  });

  it('pays one new order if two payments of the old order come late', async () => {
    const all = await harness.late();
    const second = `pay-${randomUUID()}`;
    await at.database.query(
      `INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state) VALUES ($1, $2, $3, 'sandbox', $4, $5, 'CLOSED')`,
      [second, all.sale.saleId, all.old.rid, price, currency],
    );
    at.provider.payments.set(second, {
      paymentId: second,
      orderId: all.old.rid,
      amount: { amount: price, currency },
      state: 'captured',
    });
    expect(
      await Promise.all([harness.notify(all, 'captured'), harness.notify({ ...all, paymentId: second }, 'captured')]),
    ).toEqual(['late', 'late']);
    await eventually(async () => {
      const both = (await Promise.all([all.paymentId, second].map((id) => harness.paymentNow(id)))) as {
        state: string;
        late: string;
      }[];
      expect(both.map(({ state, late: ended }) => `${state} ${ended}`).toSorted()).toEqual([
        'CAPTURED REACQUIRED',
        'REFUNDED REFUNDED',
      ]);
    });
    expect(harness.refundsOf(all.paymentId).length + harness.refundsOf(second).length).toBe(1);
    expect(await at.units(all.sale)).toEqual({ held: 0, sold: 1, free: 2 });
    await eventually(async () =>
      expect(await harness.audit(all.sale.saleId)).toMatchObject({
        verdict: 'clean',
        payments: { captured: 2, refunded: 1 },
      }),
    );
  });

  it('has one effect when several jobs work on it at once, and after a crash at any step', async () => {
    const all = await harness.late({}, 2);
    reserveResponses.set(all.renewed.rid, [reserved]);
    await harness.notify(all, 'captured');
    const jobs = Array.from(
      { length: 4 },
      () =>
        new ReacquireJob(
          at.service.get(ReacquisitionStore),
          at.service.get(OrderStore),
          at.service.get(ReserveClient),
          at.service.get(LateMoney),
          at.service.get(SellingGate),
          at.database,
          at.service.get(SaleStore),
        ),
    );
    await eventually(async () => {
      // Expire the lease, as after a crash, so that each job takes over what another one is working on.
      await at.database.query(
        `UPDATE reacquisition SET next_attempt_at = clock_timestamp() WHERE payment_id = $1 AND state = 'WAITING'`,
        [all.paymentId],
      );
      await Promise.all(jobs.map((job) => job.run(new AbortController().signal)));
      await harness.expectReacquired(all);
    });
    expect(await at.units(all.sale)).toEqual({ held: 0, sold: 1, free: 1 });
    expect(await at.entries(all.renewed)).toEqual(['HOLD', 'SELL']);
    // A delayed job that read the payment before it was settled changes nothing either.
    const {
      rid,
      renewed: { rid: newRid },
      reservation,
    } = { ...all, ...all.old };
    const delayed = {
      ...reservation,
      paymentId: all.paymentId,
      saleId: all.sale.saleId,
      rid,
      newRid,
      lane: 0,
      reservedAt: new Date(),
      captured: true,
      attempts: 2,
      ageSeconds: 1,
    };
    expect([
      await at.service.get(LateMoney).settle(delayed),
      await at.service.get(LateMoney).giveUp(delayed, 'too long', false),
    ]).toEqual(['ended', 'ended']);
    expect(await at.database.query('SELECT FROM refund WHERE payment_id = $1', [all.paymentId])).toEqual([]);
  });

  it('is refunded if the reserve service does not answer for too long', async () => {
    const all = await harness.late();
    reserveResponses.set(all.renewed.rid, [{ word: 'unavailable' }]);
    await harness.notify(all, 'captured');
    await eventually(async () =>
      expect(
        await at.database.query(`SELECT FROM reacquisition WHERE payment_id = $1 AND last_error LIKE '%unavailable%'`, [
          all.paymentId,
        ]),
      ).toHaveLength(1),
    );
    expect(await harness.audit(all.sale.saleId)).toMatchObject({ verdict: 'unknown', unexplained: 0 });
    await at.database.query(
      `UPDATE reacquisition SET created_at = clock_timestamp() - interval '1 hour', next_attempt_at = clock_timestamp()
       WHERE payment_id = $1`,
      [all.paymentId],
    );
    await eventually(() => harness.expectRefunded(all, 'no answer to the reservation'));
    expect(await at.state(all.renewed)).toBe('CLOSED order-rejected');
  });

  it('is not refunded again if the provider refunds it meanwhile', async () => {
    const all = await harness.late();
    reserveResponses.set(all.renewed.rid, [{ word: 'unavailable' }]);
    await harness.notify(all, 'captured');
    at.provider.settle(all.paymentId, 'refunded');
    expect(await harness.notify(all, 'refunded')).toBe('keep');
    await eventually(async () =>
      expect(await harness.paymentNow(all.paymentId)).toMatchObject({
        state: 'REFUNDED',
        refund: 'DONE',
        late: 'REFUNDED',
        reason: 'the provider gave it back',
      }),
    );
    expect(harness.refundsOf(all.paymentId)).toEqual([]);
  });

  it('pays the new order and is refunded if the sale is withdrawn meanwhile', async () => {
    const all = await harness.late();
    reserveResponses.set(all.renewed.rid, [{ word: 'unavailable' }]);
    await harness.notify(all, 'captured');
    const { rid, accountId, reservation } = all.renewed;
    // In one transaction, so that the job can't pay the order before the withdrawal.
    await at.database.transaction(async (tx) => {
      await at.purchaseService.place(tx, all.sale.saleId, 0, [{ ...reservation, rid, accountId }]);
      // The withdrawal counts as done, so only the late-payment job can refund this order.
      await tx.query(`UPDATE sale SET state = 'WITHDRAWN', withdrawal_done = true WHERE sale_id = $1`, [
        all.sale.saleId,
      ]);
    });
    await at.database.query('UPDATE reacquisition SET next_attempt_at = clock_timestamp() WHERE payment_id = $1', [
      all.paymentId,
    ]);
    await eventually(async () => expect(await at.state(all.renewed)).toBe('CLOSED sale-withdrawn'));
    expect(harness.refundsOf(all.paymentId)).toHaveLength(1);
    expect(await at.entries(all.renewed)).toEqual(['HOLD', 'SELL', 'RELEASE']);
  });

  it('keeps the old order id at the provider: a refund made there ends the new order, and no other refund follows', async () => {
    const all = await harness.late();
    await harness.notify(all, 'captured');
    await eventually(() => harness.expectReacquired(all));
    at.provider.settle(all.paymentId, 'refunded');
    expect(await harness.notify(all, 'refunded')).toBe('end-refunded');
    expect(await at.state(all.renewed)).toBe('CLOSED cancelled-by-buyer');
    expect(await at.entries(all.renewed)).toEqual(['HOLD', 'SELL', 'BURN']);
    expect(await harness.paymentNow(all.paymentId)).toMatchObject({ state: 'REFUNDED', refund: 'DONE' });
    expect(harness.refundsOf(all.paymentId)).toEqual([]);
  });
});

describe('late money of other sales and orders', () => {
  it('is refunded at once if the sale refunds late payments, and the buyer is notified once', async () => {
    const all = await harness.late({ latePayment: 'refund' });
    expect(await harness.notify(all, 'captured')).toBe('late');
    await eventually(async () =>
      expect(await harness.paymentNow(all.paymentId)).toMatchObject({
        rid: all.old.rid,
        state: 'REFUNDED',
        refund: 'DONE',
        late: null,
      }),
    );
    await eventually(() => expect(harness.announced('payment.returned', all.old.rid)).toHaveLength(1));
    expect(reserveAttempts.filter(({ rid }) => rid === all.renewed.rid)).toEqual([]);
  });

  it('is refunded if the sale was withdrawn since', async () => {
    const all = await harness.late();
    await at.database.query(`UPDATE sale SET state = 'WITHDRAWN', withdrawal_done = true WHERE sale_id = $1`, [
      all.sale.saleId,
    ]);
    await harness.notify(all, 'captured');
    await eventually(async () =>
      expect(await harness.paymentNow(all.paymentId)).toMatchObject({ state: 'REFUNDED', refund: 'DONE', late: null }),
    );
    expect(reserveAttempts.filter(({ rid }) => rid === all.renewed.rid)).toEqual([]);
  });
});
