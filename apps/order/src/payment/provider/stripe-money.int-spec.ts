import { RefundFailedError, type PaymentProvider } from '@floodgate/payment-providers';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import { price } from '../../support/order-harness.js';
import { paymentOrder, StripeHarness } from '../../support/stripe-harness.js';
import { RefundWorker } from '../refund/refund-worker.js';
import { ProviderStatement } from './provider-statement.js';

const harness = new StripeHarness();
const { stripe } = harness;
beforeAll(() => harness.start());
afterEach(() => {
  stripe.trouble = 'none';
  stripe.aheadMs = 0;
});
afterAll(() => harness.stop());

const dayMs = 86_400_000;
const refundOf = async (paymentId: string) =>
  (await harness.at.database.query('SELECT state, failures, reason FROM refund WHERE payment_id = $1', [paymentId]))[0];

describe('a refund made in the dashboard of Stripe', () => {
  it('ends the order once, writes its units off, and tells the buyer', async () => {
    const { placed, paymentId, session } = await harness.paid();
    const event = stripe.refundByHand(session);
    expect(await harness.outcomeOf(event)).toBe('end-refunded');
    expect(await harness.outcomeOf(event)).toBe('repeated');
    expect(await harness.outcomeOf(stripe.event('charge.refunded', stripe.chargeOf(session)))).toBe('old-news');
    expect(await harness.at.state(placed)).toBe('CLOSED cancelled-by-buyer');
    expect(await harness.at.entries(placed)).toEqual(['HOLD', 'SELL', 'BURN']);
    expect(await harness.at.units(placed)).toMatchObject({ held: 0, sold: 0 });
    expect(await refundOf(paymentId)).toEqual({ state: 'DONE', failures: 0, reason: 'made at the provider' });
    await eventually(() =>
      expect(
        harness.at.service.heard.flatMap(({ name, body }) =>
          name === 'order.closed' ? body.orders.filter(({ rid }) => rid === placed.rid) : [],
        ),
      ).toMatchObject([{ reason: 'cancelled-by-buyer', paidBack: true }]),
    );
  });

  it('changes nothing until the whole amount is refunded', async () => {
    const { placed, session } = await harness.paid();
    expect(await harness.outcomeOf(stripe.refundByHand(session, 100))).toBe('part-refunded');
    expect(await harness.at.state(placed)).toBe('PAID');
    expect(await harness.outcomeOf(stripe.refundByHand(session, price - 100))).toBe('end-refunded');
    expect(await harness.at.state(placed)).toBe('CLOSED cancelled-by-buyer');
  });
});

describe('a refund that is pending', () => {
  /** A paid order whose refund by staff Stripe holds. */
  async function held() {
    const paid = await harness.paid();
    const { placed, paymentId, session } = paid;
    stripe.newRefunds.set(paymentId, 'pending');
    await harness.at.database.transaction((tx) =>
      harness.at.orders.startRefunding(tx, placed.saleId, [placed.rid], 'sale-withdrawn'),
    );
    await eventually(() => expect(stripe.refundsOf(session)).toHaveLength(1));
    return paid;
  }

  /** A payment that only the provider knows, with a function that refunds it. */
  async function paidAtStripe() {
    const { paymentId, ...order } = paymentOrder();
    await harness.provider.open({ paymentId, ...order });
    const session = stripe.sessionOf(paymentId);
    stripe.pay(session);
    const refund = (amount?: number) =>
      harness.provider.refund(paymentId, `refund.${paymentId}`, amount ? { amount, currency: 'GBP' } : undefined);
    return { paymentId, session, refund };
  }

  const rowOf = async (paymentId: string) =>
    (
      await harness.at.database.query(
        `SELECT state, failed_at IS NOT NULL AS "isForStaff", last_error AS error FROM refund WHERE payment_id = $1`,
        [paymentId],
      )
    )[0];
  const closings = (rid: string) =>
    harness.at.service.heard.flatMap(({ name, body }) =>
      name === 'order.closed' ? body.orders.filter((order) => order.rid === rid) : [],
    );

  it('ends the order and tells the buyer only when it has succeeded', async () => {
    const { placed, paymentId, session } = await held();
    const waiting = { state: 'WAITING', isForStaff: false, error: expect.stringContaining('insufficient_funds') };
    await eventually(async () => expect(await rowOf(paymentId)).toEqual(waiting));
    expect(await harness.outcomeOf(stripe.event('charge.refunded', stripe.chargeOf(session)))).toBe('unknown-type');
    expect([await harness.at.state(placed), closings(placed.rid)]).toEqual([expect.stringMatching(/^REFUNDING/), []]);
    // No event arrives: the worker finds it.
    stripe.finishRefunds(session);
    await eventually(() => expect(closings(placed.rid)).toMatchObject([{ refunded: true }]));
    expect(stripe.refundsOf(session)).toHaveLength(1);
  });

  it('goes to staff if it fails', async () => {
    const { paymentId, session } = await held();
    await harness.outcomeOf(stripe.failRefund(session));
    await eventually(async () => expect(await rowOf(paymentId)).toMatchObject({ state: 'WAITING', isForStaff: true }));
    expect(stripe.refundsOf(session)).toHaveLength(1);
  });

  it.each([undefined, 100])(
    'is not made again, also when Stripe has forgotten its key (amount: %s)',
    async (amount) => {
      const { paymentId, session, refund } = await paidAtStripe();
      stripe.newRefunds.set(paymentId, 'pending');
      await expect(refund(amount)).rejects.toThrow(/still returning/);
      stripe.aheadMs = 2 * dayMs;
      await expect(refund(amount)).rejects.toThrow(/still returning/);
      expect(await harness.provider.money(paymentId)).toMatchObject({ refunded: 0 });
      stripe.failRefund(session);
      await expect(refund(amount)).rejects.toThrow(RefundFailedError);
      expect(stripe.refundsOf(session)).toHaveLength(1);
    },
  );

  it.each([undefined, 200])('in the dashboard holds our refund up until it fails (amount: %s)', async (amount) => {
    const { paymentId, session, refund } = await paidAtStripe();
    stripe.newRefunds.set(paymentId, 'pending');
    stripe.refundByHand(session, 100);
    stripe.newRefunds.delete(paymentId);
    await expect(refund(amount)).rejects.toThrow(/still returning/);
    stripe.failRefund(session, stripe.refundsOf(session)[0]);
    await refund(amount);
    expect(await harness.provider.money(paymentId)).toMatchObject({ refunded: amount ?? 250 });
  });

  it('in the dashboard counts when its event says that it has succeeded, and changes nothing if it fails', async () => {
    const { placed, paymentId, session } = await harness.paid();
    expect(await harness.outcomeOf(stripe.refundByHand(session, 100))).toBe('part-refunded');
    stripe.newRefunds.set(paymentId, 'pending');
    await harness.outcomeOf(stripe.refundByHand(session, 100));
    await harness.outcomeOf(stripe.failRefund(session));
    await harness.outcomeOf(stripe.refundByHand(session));
    expect([await harness.at.state(placed), await rowOf(paymentId)]).toMatchObject(['PAID', { state: 'DONE' }]);
    expect(await harness.outcomeOf(stripe.finishRefunds(session)[0]!)).toBe('end-refunded');
  });

  it('in the dashboard is in the records of the day on which it succeeds, if the key may read events', async () => {
    const { paymentId, session } = await paidAtStripe();
    stripe.newRefunds.set(paymentId, 'pending');
    stripe.refundByHand(session);
    stripe.aheadMs = 40 * dayMs;
    stripe.finishRefunds(session);
    const span = { fromMs: stripe.nowMs() - dayMs, untilMs: stripe.nowMs() + dayMs };
    const moved = async (provider: PaymentProvider) => {
      const all: unknown[] = [];
      for await (const money of provider.moved(span)) all.push(money);
      return all;
    };
    expect(await moved(harness.provider)).toMatchObject([{ paymentId, refunded: 250 }]);
    stripe.keys.push('rk_test_without_events');
    stripe.forbidden = ['GET /v1/events'];
    expect(await moved(harness.providerWith('rk_test_without_events'))).toEqual([]);
  });

  it('hides no older refund of a charge that has more than ten', async () => {
    const { paymentId, session } = await paidAtStripe();
    stripe.refundByHand(session, 100);
    stripe.newRefunds.set(paymentId, 'pending');
    for (let count = 0; count < 11; count++) stripe.refundByHand(session, 1);
    expect(await harness.provider.read(paymentId)).toMatchObject({ returned: 100 });
  });
});

describe('a refund that fails days later', () => {
  it('is reopened for staff, and is not tried again by itself', async () => {
    const { placed, paymentId, session } = await harness.paid();
    await harness.at.database.transaction((tx) =>
      harness.at.orders.startRefunding(tx, placed.saleId, [placed.rid], 'sale-withdrawn'),
    );
    await eventually(async () => expect(await harness.at.state(placed)).toBe('CLOSED sale-withdrawn'));
    const made = harness.posts('/v1/refunds').length;
    stripe.aheadMs = 20 * dayMs;
    expect(await harness.outcomeOf(stripe.failRefund(session))).toBe('refund-failed');
    expect(await refundOf(paymentId)).toMatchObject({ state: 'WAITING', failures: 1 });
    const stuck = await harness.at.service.client.request('listSagas', callOf({ query: { limit: 100 } }));
    expect(stuck.ok && stuck.value.items.find((one) => one.paymentId === paymentId)).toMatchObject({
      kind: 'refunding',
      nextAttemptAt: null,
      lastError: "the buyer's bank sent the money back",
    });
    await harness.at.service.get(RefundWorker).run();
    expect(harness.posts('/v1/refunds')).toHaveLength(made);
    // Staff refund it again in the dashboard, and this time it arrives.
    stripe.aheadMs = 21 * dayMs;
    expect(await harness.outcomeOf(stripe.refundByHand(session))).toBe('old-news');
    expect(await refundOf(paymentId)).toMatchObject({ state: 'DONE' });
  });
});

describe('money', () => {
  it.each(['fail', 'fail-late'] as const)(
    'is refunded once, with another idempotency key, after Stripe failed (%s)',
    async (trouble) => {
      const payment = paymentOrder();
      await harness.provider.open(payment);
      const session = stripe.sessionOf(payment.paymentId);
      stripe.pay(session);
      stripe.trouble = trouble;
      const refund = (): Promise<unknown> => harness.provider.refund(payment.paymentId, `refund.${payment.paymentId}`);
      await refund().catch(() => null);
      stripe.trouble = 'none';
      expect(await refund()).toMatchObject({ state: 'refunded' });
      expect([...stripe.refunds.values()].filter((one) => one['charge'] === stripe.chargeOf(session).id)).toHaveLength(
        1,
      );
    },
  );

  it.each(['none', 'lose', 'fail', 'fail-late'] as const)(
    'is returned in parts, each once, also after trouble (%s) and when Stripe has forgotten the idempotency keys',
    async (trouble) => {
      const payment = paymentOrder();
      await harness.provider.open(payment);
      const session = stripe.sessionOf(payment.paymentId);
      stripe.pay(session);
      const part = (number: number, amount: number) =>
        harness.provider.refund(payment.paymentId, `${payment.paymentId}~${number}`, { amount, currency: 'GBP' });
      stripe.trouble = trouble;
      await part(1, 100).catch(() => null);
      stripe.trouble = 'none';
      expect(await part(1, 100)).toMatchObject({ state: 'captured', returned: 100 });
      stripe.aheadMs = 2 * dayMs;
      expect(await part(1, 100)).toMatchObject({ state: 'captured', returned: 100 });
      // Less is left than was requested.
      expect(await part(2, 200)).toMatchObject({ state: 'refunded' });
      const made = [...stripe.refunds.values()].filter((one) => one['charge'] === stripe.chargeOf(session).id);
      expect(made.map((one) => one['amount'])).toEqual([100, 150]);
    },
  );

  it('whose webhook never arrived is found by the poller', async () => {
    const { placed, paymentId } = await harness.started();
    stripe.pay(stripe.sessionOf(paymentId));
    await harness.at.database.query('UPDATE payment SET next_ask_at = clock_timestamp() WHERE payment_id = $1', [
      paymentId,
    ]);
    await eventually(async () => expect(await harness.at.state(placed)).toBe('PAID'));
  });

  it('of a withdrawn sale is refunded, and the records of both sides agree', async () => {
    const sale = await harness.at.sale();
    const { placed, paymentId } = await harness.started(await harness.at.order(sale));
    const session = stripe.sessionOf(paymentId);
    stripe.pay(session);
    await harness.outcomeOf(stripe.event('checkout.session.completed', session));
    await harness.at.service.publisher.publish('sale.changed', {
      saleId: sale.saleId,
      version: 9,
      state: 'WITHDRAWN',
      beforeArming: false,
    });
    await eventually(async () => expect(await harness.at.state(placed)).toBe('CLOSED sale-withdrawn'));
    expect(harness.posts(`refund.${paymentId}`)).toHaveLength(1);
    expect(await harness.at.service.get(ProviderStatement).payments(sale.saleId)).toEqual([
      { paymentId, orderId: placed.rid, captured: price, refunded: price },
    ]);
  });

  it('is listed by time span over many pages, without other charges of the same Stripe account', async () => {
    const span = { fromMs: Date.now() - 60_000, untilMs: Date.now() + 60_000 };
    const payments = Array.from({ length: 130 }, () => paymentOrder());
    for (const payment of payments) {
      await harness.provider.open(payment);
      stripe.pay(stripe.sessionOf(payment.paymentId));
    }
    await harness.provider.refund(payments[0]!.paymentId, 'r');
    stripe.charges.set('ch_other', {
      id: 'ch_other',
      created: Math.floor(Date.now() / 1000),
      metadata: {},
      captured: true,
      amount_captured: 9,
      amount_refunded: 0,
      currency: 'gbp',
    });
    const found = new Map<string, number>();
    for await (const { paymentId, captured, refunded } of harness.provider.moved(span))
      found.set(paymentId, captured - refunded);
    expect(payments.map(({ paymentId }) => found.get(paymentId))).toEqual([
      0,
      ...Array.from({ length: 129 }, () => 250),
    ]);
    expect([...found.keys()].every((id) => id.startsWith('pay-'))).toBe(true);
    const recorded: string[] = [];
    for await (const { paymentId, state } of harness.provider.statement(payments[7]!.orderId))
      recorded.push(`${paymentId} ${state}`);
    expect(recorded).toEqual([`${payments[7]!.paymentId} captured`]);
  });

  it('whose webhook was lost is found by the settlement comparison, and put right before the next one', async () => {
    const { placed, paymentId } = await harness.started();
    // On a day of its own, so that the comparison does not look up the payments of the other tests.
    stripe.aheadMs = 100 * dayMs;
    const day = new Date(stripe.nowMs()).toISOString().slice(0, 10);
    stripe.pay(stripe.sessionOf(paymentId));
    const compare = async () => {
      const { client } = harness.at.service;
      const path = { provider: 'stripe' };
      const { id } = accepted(
        await client.request('compareSettlement', callOf({ path, query: { day } }), { timeoutMs: 20_000 }),
      );
      return eventually(async () => {
        const settlement = accepted(
          await client.request('getSettlement', callOf({ path: { ...path, id }, query: { limit: 100 } })),
        );
        expect(settlement.finishedAt).not.toBeNull();
        return settlement;
      });
    };
    expect(await compare()).toMatchObject({
      state: 'different',
      problem: null,
      differences: [
        { kind: 'no-order', paymentId },
        { kind: 'state', paymentId },
      ],
    });
    expect(await harness.at.state(placed)).toBe('PAID');
    expect(await compare()).toMatchObject({ state: 'equal', problem: null, payments: { there: 1, here: 1 } });
  });
});
