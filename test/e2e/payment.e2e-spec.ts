import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { createHmac, randomUUID } from 'node:crypto';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

describe('promise: payments, orders and stock agree', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(() => platform?.stop());

  async function ordered(): Promise<{ buyer: Buyer; id: string; saleId: string }> {
    const sale = await api.armedSale([{ quota: 3 }]);
    const buyer = api.buyer();
    const { reservationId } = expectStatus(
      202,
      await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]),
    );
    await buyer.until(reservationId, ['ORDERED']);
    return { buyer, id: reservationId, saleId: sale.id };
  }

  function webhook(order: string, changes: Record<string, unknown> = {}): Record<string, unknown> {
    return {
      id: randomUUID(),
      type: 'payment.captured',
      paymentId: 'pay-none',
      orderId: order,
      amount: { amount: 250, currency: 'GBP' },
      occurredAt: new Date().toISOString(),
      ...changes,
    };
  }

  function callback(
    body: unknown,
    secret = platform.run.sandboxPayment.webhookSecret,
    atSeconds = Math.floor(Date.now() / 1000),
  ) {
    const raw = typeof body === 'string' ? body : JSON.stringify(body);
    const signature = `t=${atSeconds},v1=${createHmac('sha256', secret).update(`${atSeconds}.${raw}`).digest('hex')}`;
    return api.call('POST', '/v1/payments/callbacks/sandbox', { body: raw, headers: { 'x-signature': signature } });
  }

  it('a capture pays the order once, however often the provider repeats it', async () => {
    const { buyer, id, saleId } = await ordered();
    const payment = expectStatus(201, await buyer.startPayment(id));
    expect(expectStatus(200, await buyer.startPayment(id)).paymentId).toBe(payment.paymentId);
    expect(await buyer.settle(payment.redirectUrl, { outcome: 'capture', repeat: 5 })).toBe(202);
    expect(await buyer.until(id, ['PAID'])).toMatchObject({ terminal: true, reason: null });
    await eventually(async () => {
      expect(await api.audit(saleId)).toMatchObject({
        verdict: 'clean',
        items: [{ held: 0, sold: 1, available: 2, redisAvailable: 2 }],
        payments: { captured: 1, refunded: 0 },
      });
    });
  });

  it('an unpaid order is released when its time to pay ends', async () => {
    const { id: saleId, items } = await api.armedSale([{ quota: 3 }], { paymentWindowSeconds: 1 });
    const buyer = api.buyer();
    const { reservationId } = expectStatus(202, await buyer.reserve(saleId, [{ itemId: items[0]!.id, quantity: 1 }]));
    expect(await buyer.until(reservationId, ['RELEASED'], 60_000)).toMatchObject({ reason: 'payment-timeout' });
    await eventually(async () => {
      expect(await api.audit(saleId)).toMatchObject({
        verdict: 'clean',
        items: [{ available: 3, redisAvailable: 3 }],
        payments: { captured: 0 },
      });
    });
  });

  it('a repeated cancel gets the same response, a cancelled order cannot be paid, and a paid order cannot be cancelled', async () => {
    const { buyer, id } = await ordered();
    const key = randomUUID();
    expect(expectStatus(202, await buyer.cancel(id, key))).toMatchObject({ id });
    const replay = await buyer.cancel(id, key);
    expect([replay.status, replay.headers.get('idempotency-replayed')]).toEqual([202, 'true']);
    expect(await buyer.until(id, ['RELEASED'])).toMatchObject({ reason: 'cancelled-by-buyer' });
    expect((await buyer.startPayment(id)).body).toMatchObject({ code: 'INVALID_TRANSITION', state: 'RELEASED' });

    const paid = await ordered();
    await paid.buyer.pay(paid.id);
    expect((await paid.buyer.cancel(paid.id)).body).toMatchObject({ code: 'INVALID_TRANSITION', state: 'PAID' });
  });

  it('staff refund one of several paid orders once, and its unit is sold again', async () => {
    const sale = await api.armedSale([{ quota: 3 }]);
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const bought = async (): Promise<{ buyer: Buyer; id: string }> => {
      const buyer = api.buyer();
      // A gateway refuses by itself until the next stock update tells it that a unit has come back.
      const { reservationId: id } = await eventually(async () =>
        expectStatus(202, await buyer.reserve(sale.id, items)),
      );
      await buyer.until(id, ['ORDERED']);
      await buyer.pay(id);
      return { buyer, id };
    };
    const first = await bought();
    const second = await bought();
    await bought();
    const refund = (key: string) =>
      api.call('POST', `/v1/admin/orders/${first.id}/refund`, {
        token: api.as('o-test', 'operator'),
        key,
        body: { reason: 'the buyer called', units: 'sell' },
      });
    const key = randomUUID();
    const started = expectStatus(202, await refund(key));
    const [amount, left] = [250, 0].map((value) => ({ amount: value, currency: 'GBP' }));
    expect(started).toEqual({ orderId: first.id, amount, left, units: 'sell' });
    expect(await first.buyer.until(first.id, ['RELEASED'])).toMatchObject({ reason: 'cancelled-by-buyer' });

    const again = await refund(key);
    expect([again.status, again.headers.get('idempotency-replayed'), again.body]).toEqual([202, 'true', started]);
    expect((await refund(randomUUID())).body).toMatchObject({ code: 'INVALID_TRANSITION', state: 'RELEASED' });
    await eventually(async () => expect(await api.audit(sale.id)).toMatchObject({ items: [{ redisAvailable: 1 }] }));
    await bought();
    expect(expectStatus(200, await second.buyer.reservation(second.id)).state).toBe('PAID');
    await eventually(async () =>
      expect(await api.audit(sale.id)).toMatchObject({
        verdict: 'clean',
        items: [{ sold: 3, available: 0, redisAvailable: 0 }],
        payments: { captured: 4, refunded: 1 },
      }),
    );
  });

  let unpaid: Promise<{ buyer: Buyer; id: string; paymentId: string }> | undefined;
  /** An order with an open payment, the same for all cases. */
  const unpaidOrder = () =>
    (unpaid ??= ordered().then(async ({ buyer, id }) => ({
      buyer,
      id,
      paymentId: expectStatus(201, await buyer.startPayment(id)).paymentId,
    })));

  it.each([
    [
      'a wrong amount',
      (order: string, paymentId: string) => webhook(order, { paymentId, amount: { amount: 1, currency: 'GBP' } }),
      200,
    ],
    [
      'another currency',
      (order: string, paymentId: string) => webhook(order, { paymentId, amount: { amount: 250, currency: 'EUR' } }),
      200,
    ],
    ['an unknown order', (_: string, paymentId: string) => webhook('none.AAAAAAAAAAAAAAAAAAAAAA', { paymentId }), 200],
    [
      'an unknown type',
      (order: string, paymentId: string) => webhook(order, { paymentId, type: 'payment.dreamt' }),
      200,
    ],
    ['a body that is no notice', () => ({ hello: 'there' }), 400],
    ['a body that is no JSON', () => '{"id":', 400],
  ])('a callback with %s does not change the order', async (_, body, status) => {
    const { buyer, id, paymentId } = await unpaidOrder();
    expect((await callback(body(id, paymentId))).status).toBe(status);
    expect(expectStatus(200, await buyer.reservation(id)).state).toBe('ORDERED');
  });

  it.each([
    ['forged', () => callback(webhook('x.y'), 'another secret')],
    ['stale', () => callback(webhook('x.y'), undefined, Math.floor(Date.now() / 1000) - 301)],
    ['missing', () => api.call('POST', '/v1/payments/callbacks/sandbox', { body: webhook('x.y') })],
    [
      'too short',
      () =>
        api.call('POST', '/v1/payments/callbacks/sandbox', {
          body: webhook('x.y'),
          headers: { 'x-signature': `t=${Math.floor(Date.now() / 1000)},v1=ab` },
        }),
    ],
  ])('refuses a callback whose signature is %s', async (_, send) => {
    expect((await send()).body).toMatchObject({ status: 401, code: 'BAD_SIGNATURE' });
  });

  it('a capture that the provider has no record of makes the audit unexplained', async () => {
    const { buyer, id, saleId } = await ordered();
    const payment = expectStatus(201, await buyer.startPayment(id));
    expect((await callback(webhook(id, { paymentId: payment.paymentId }))).status).toBe(200);
    await eventually(async () => {
      expect(await api.audit(saleId)).toMatchObject({ verdict: 'broken', unexplained: 1 });
    });
    // The provider captures the payment after all, so that its records match ours when later test files compare them.
    expect(await buyer.settle(payment.redirectUrl, { outcome: 'capture' })).toBe(202);
    await eventually(async () => expect(await api.audit(saleId)).toMatchObject({ verdict: 'clean' }));
  });
});
