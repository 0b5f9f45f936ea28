import { randomUUID } from 'node:crypto';
import type { ProviderWebhook } from '@floodgate/payment-providers';
import { eventually, fewAtOnce } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { PaymentState } from '../../purchase/money/payment-states.js';
import { currency, OrderHarness, price, type Placed } from '../../support/order-harness.js';
import { paymentWebhook } from '../../support/payment-webhook.js';
import { PaymentWebhookHandler } from './payment-webhook-handler.js';

let harness: OrderHarness;
beforeAll(async () => {
  harness = await OrderHarness.start();
});
afterAll(() => harness.stop());

const handle = (webhook: ProviderWebhook) => harness.service.get(PaymentWebhookHandler).handle('sandbox', webhook);

async function paymentRow(placed: Placed, state: PaymentState, pays = false): Promise<string> {
  const paymentId = `pay-${randomUUID()}`;
  await harness.database.query(
    `INSERT INTO payment (payment_id, sale_id, rid, provider, amount, currency, state, pays, expires_at)
     VALUES ($1, $2, $3, 'sandbox', $4, $5, $6, $7, clock_timestamp() + interval '1 hour')`,
    [paymentId, placed.saleId, placed.rid, price, currency, state, pays],
  );
  harness.provider.payments.set(paymentId, {
    paymentId,
    orderId: placed.rid,
    amount: { amount: price, currency },
    state: state === 'CAPTURED' ? 'captured' : 'open',
  });
  return paymentId;
}

const paymentNow = async (paymentId: string) =>
  (
    await harness.database.query<{ state: PaymentState; pays: boolean; refund: string | null }>(
      'SELECT p.state, p.pays, r.state AS refund FROM payment p LEFT JOIN refund r USING (payment_id) WHERE payment_id = $1',
      [paymentId],
    )
  )[0]!;

/** Everything that a webhook could change. */
const picture = async (placed: Placed, paymentId: string) => ({
  row: await harness.row(placed),
  units: await harness.units(placed),
  entries: await harness.entries(placed),
  payment: await paymentNow(paymentId),
});

describe('a webhook', () => {
  it.each([
    ['of a wrong amount', { amount: { amount: price + 1, currency } }, 'wrong-amount'],
    ['of amount 0', { amount: { amount: 0, currency } }, 'wrong-amount'],
    ['in another currency', { amount: { amount: price, currency: 'EUR' } }, 'wrong-amount'],
    ['for another order', { orderId: 'Sale1.AAAAAAAAAAAAAAAAAAAAAA' }, 'unknown-order'],
    ['for an unknown payment', { paymentId: 'pay-unknown' }, 'unknown-payment'],
    ['of an unknown type', { type: 'payment.dreamt' }, 'unknown-type'],
  ])('%s changes nothing, and is recorded', async (_, changes, outcome) => {
    const placed = await harness.order();
    const { paymentId } = await harness.payment(placed);
    const before = await picture(placed, paymentId);
    const sent = paymentWebhook(placed, paymentId, 'captured', changes);
    expect(await handle(sent)).toBe(outcome);
    expect(await picture(placed, paymentId)).toEqual(before);
    expect(await harness.database.query('SELECT outcome FROM payment_event WHERE event_id = $1', [sent.id])).toEqual([
      { outcome },
    ]);
    expect(await handle(sent)).toBe('repeated');
  });

  it.each([
    ['of another type', { type: 'payment.captured' }],
    ['of another amount', { amount: { amount: price + 1, currency } }],
    ['for another payment', { paymentId: 'pay-unknown' }],
  ])('that comes again as one %s is flagged as altered and changes nothing', async (_, changes) => {
    const placed = await harness.order();
    const { paymentId } = await harness.payment(placed);
    const sent = paymentWebhook(placed, paymentId, 'expired');
    expect(await handle(sent)).toBe('keep');
    const stood = await picture(placed, paymentId);
    expect(
      await Promise.all([handle({ ...sent, ...changes }), handle({ ...sent, occurredAt: new Date(0).toISOString() })]),
    ).toEqual(['altered', 'repeated']);
    expect(await picture(placed, paymentId)).toEqual(stood);
    const [event] = await harness.database.query<{ outcome: string; altered: number; body: ProviderWebhook }>(
      'SELECT outcome, altered, altered_body AS body FROM payment_event WHERE event_id = $1',
      [sent.id],
    );
    expect(event).toEqual({ outcome: 'keep', altered: 1, body: { ...sent, ...changes } });
  });

  it('sent twenty times at once pays once', async () => {
    const placed = await harness.order();
    const { paymentId } = await harness.payment(placed);
    const sent = paymentWebhook(placed, paymentId, 'captured');
    const outcomes = await Promise.all(Array.from({ length: 20 }, () => handle(sent)));
    expect(outcomes.filter((outcome) => outcome !== 'repeated')).toEqual(['mark-paid']);
    expect(await harness.entries(placed)).toEqual(['HOLD', 'SELL']);
  });

  it.each([
    ['refunded before captured', ['refunded', 'captured'], 'REFUNDED', 'PENDING'],
    ['declined after captured', ['captured', 'declined'], 'CAPTURED', 'PAID'],
    ['expired after captured', ['captured', 'expired'], 'CAPTURED', 'PAID'],
    ['captured after expired', ['expired', 'captured'], 'CAPTURED', 'PAID'],
  ])('%s ends in the right state', async (_, types, payment, order) => {
    const placed = await harness.order();
    const { paymentId } = await harness.payment(placed);
    for (const type of types) await handle(paymentWebhook(placed, paymentId, type));
    expect([(await paymentNow(paymentId)).state, await harness.state(placed)]).toEqual([payment, order]);
  });

  it('of a capture for a sale that was withdrawn meanwhile pays the order and refunds it', async () => {
    const placed = await harness.order();
    const { paymentId } = await harness.payment(placed);
    // The withdrawal counts as done, so only the webhook can refund this order.
    await harness.database.query(`UPDATE sale SET state = 'WITHDRAWN', withdrawal_done = true WHERE sale_id = $1`, [
      placed.saleId,
    ]);
    harness.provider.settle(paymentId, 'captured');
    expect(await handle(paymentWebhook(placed, paymentId, 'captured'))).toBe('mark-paid');
    await eventually(async () => expect(await harness.state(placed)).toBe('CLOSED sale-withdrawn'));
    expect(await harness.entries(placed)).toEqual(['HOLD', 'SELL', 'RELEASE']);
  });
});

describe('concurrent webhooks of one lane', () => {
  const many = async (count: number) => {
    const sale = await harness.sale({}, count);
    const orders = await fewAtOnce(Array.from({ length: count }), () => harness.order(sale));
    const payments = await fewAtOnce(orders, (placed) => harness.payment(placed));
    return { sale, placed: orders.map((order, i) => ({ order, paymentId: payments[i]!.paymentId })) };
  };

  it('are handled separately, also several of one order', async () => {
    const { sale, placed } = await many(40);
    const types = [
      ['captured'],
      ['declined'],
      ['expired'],
      ['captured', 'captured', 'declined'],
      ['expired', 'captured', 'refunded'],
    ];
    const outcomes = await Promise.all(
      placed.flatMap(({ order, paymentId }, i) =>
        types[i % types.length]!.map((type) => handle(paymentWebhook(order, paymentId, type))),
      ),
    );
    expect(outcomes.slice(0, 10)).toEqual([
      'mark-paid',
      'decline',
      'keep',
      'mark-paid',
      'old-news',
      'old-news',
      'keep',
      'mark-paid',
      'end-refunded',
      'mark-paid',
    ]);
    expect(await harness.units(sale)).toEqual({ held: 8, sold: 16, free: 8 });
    const states = await Promise.all(placed.slice(0, 5).map(({ order }) => harness.state(order)));
    expect(states).toEqual(['PAID', 'CLOSED payment-declined', 'PENDING', 'PAID', 'CLOSED cancelled-by-buyer']);
  });

  it('are applied although one of them fails', async () => {
    const { sale, placed } = await many(12);
    const bad = placed[5]!;
    await harness.database.query(`
      CREATE FUNCTION refuse_paid() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION 'this order cannot be paid'; END $$;
      CREATE TRIGGER refuse_paid BEFORE UPDATE ON orders FOR EACH ROW
        WHEN (NEW.state = 'PAID' AND NEW.rid = '${bad.order.rid}') EXECUTE FUNCTION refuse_paid();`);
    const webhooks = placed.map(({ order, paymentId }) => paymentWebhook(order, paymentId, 'captured'));
    const settled = await Promise.allSettled(webhooks.map(handle));
    expect(settled.map((one) => (one.status === 'fulfilled' ? one.value : 'failed'))).toEqual(
      placed.map((one) => (one === bad ? 'failed' : 'mark-paid')),
    );
    expect(await harness.units(sale)).toEqual({ held: 1, sold: 11, free: 0 });
    await harness.database.query('DROP TRIGGER refuse_paid ON orders');
    // The failed notice was not recorded, so the provider's retry does not count as repeated.
    expect(await handle(webhooks[5]!)).toBe('mark-paid');
  });
});

describe('money that no order can use', () => {
  it('is refunded once, also after repeated webhooks and while the provider is down at first', async () => {
    const placed = await harness.orderIn('CLOSED');
    const paymentId = await paymentRow(placed, 'CLOSED');
    harness.provider.settle(paymentId, 'captured');
    harness.provider.away = true;
    await Promise.all([1, 2, 3].map(() => handle(paymentWebhook(placed, paymentId, 'captured'))));
    await eventually(async () => {
      const [row] = await harness.database.query<{ attempts: number }>(
        'SELECT attempts FROM refund WHERE payment_id = $1 AND last_error IS NOT NULL',
        [paymentId],
      );
      expect(row?.attempts).toBeGreaterThan(0);
    });
    harness.provider.away = false;
    await eventually(async () =>
      expect(await paymentNow(paymentId)).toMatchObject({ state: 'REFUNDED', refund: 'DONE' }),
    );
    await handle(paymentWebhook(placed, paymentId, 'captured'));
    await handle(paymentWebhook(placed, paymentId, 'refunded'));
    expect(harness.provider.refunds.filter((id) => id.includes(paymentId))).toHaveLength(1);
    expect(await harness.state(placed)).toBe('CLOSED payment-timeout');
  });

  it('of a second payment is refunded, and the order stays paid', async () => {
    const placed = await harness.order();
    const { paymentId } = await harness.payment(placed);
    await handle(paymentWebhook(placed, paymentId, 'captured'));
    const second = await paymentRow(placed, 'EXPIRED');
    harness.provider.settle(second, 'captured');
    expect(await handle(paymentWebhook(placed, second, 'captured'))).toBe('refund');
    await eventually(async () =>
      expect(await paymentNow(second)).toMatchObject({ state: 'REFUNDED', pays: false, refund: 'DONE' }),
    );
    expect(await harness.state(placed)).toBe('PAID');
    expect(await paymentNow(paymentId)).toMatchObject({ state: 'CAPTURED', pays: true, refund: null });
  });
});

describe('a payment that was refunded at the provider', () => {
  it('ends its order once, and writes its units off', async () => {
    const sale = await harness.sale();
    const placed = await harness.order(sale);
    const { paymentId } = await harness.payment(placed);
    await handle(paymentWebhook(placed, paymentId, 'captured'));
    harness.provider.settle(paymentId, 'refunded');
    expect(await handle(paymentWebhook(placed, paymentId, 'refunded'))).toBe('end-refunded');
    expect(await handle(paymentWebhook(placed, paymentId, 'refunded', { id: randomUUID() }))).toBe('old-news');
    expect(await harness.state(placed)).toBe('CLOSED cancelled-by-buyer');
    expect(await harness.units(placed)).toMatchObject({ held: 0, sold: 0 });
    expect(await harness.entries(placed)).toEqual(['HOLD', 'SELL', 'BURN']);
    expect(harness.provider.refunds.filter((id) => id.includes(paymentId))).toEqual([]);
  });

  it('and whose order an earlier version left sold, closes it without a refund of ours when the sale is withdrawn', async () => {
    const sale = await harness.sale();
    const placed = await harness.order(sale);
    const { paymentId } = await harness.payment(placed);
    await handle(paymentWebhook(placed, paymentId, 'captured'));
    harness.provider.settle(paymentId, 'refunded');
    await harness.database.query(`UPDATE payment SET state = 'REFUNDED' WHERE payment_id = $1`, [paymentId]);
    await harness.service.publisher.publish('sale.changed', {
      saleId: sale.saleId,
      version: 9,
      state: 'WITHDRAWN',
      beforeArming: false,
    });
    await eventually(async () => expect(await harness.state(placed)).toBe('CLOSED sale-withdrawn'));
    expect(await paymentNow(paymentId)).toEqual({ state: 'REFUNDED', pays: true, refund: null });
  });
});

describe('a lost webhook', () => {
  it('is replaced by reading the payment at the provider', async () => {
    const placed = await harness.order();
    const { paymentId } = await harness.payment(placed);
    harness.provider.settle(paymentId, 'captured');
    await harness.database.query('UPDATE payment SET next_ask_at = clock_timestamp() WHERE payment_id = $1', [
      paymentId,
    ]);
    await eventually(async () => expect(await harness.state(placed)).toBe('PAID'));
    expect(await handle(paymentWebhook(placed, paymentId, 'captured'))).toBe('old-news');
  });
});
