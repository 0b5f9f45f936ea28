import { SandboxProvider } from '@floodgate/payment-providers';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { price, type OrderHarness } from '../../support/order-harness.js';
import { signatureOf } from '../../support/payment-webhook.js';
import { decide, SandboxProviderHarness, statusOf, webhookSecret } from '../../support/sandbox-provider-harness.js';
import { ProviderStatement } from './provider-statement.js';

describe('with the sandbox provider', () => {
  let all: SandboxProviderHarness;
  let harness: OrderHarness;
  beforeAll(async () => {
    all = await SandboxProviderHarness.start();
    harness = all.order;
  });
  beforeEach(() => {
    all.gateway.answer = async ({ headers, body }) => statusOf(await all.forward(String(headers['x-signature']), body));
  });
  afterAll(() => all?.stop());

  it('a capture that is reported six times pays once', async () => {
    const placed = await harness.order();
    const { redirectUrl, paymentId } = await harness.payment(placed);
    expect(await decide(redirectUrl, { outcome: 'capture', repeat: 5 })).toBe(202);
    await eventually(() => expect(all.gateway.received.filter(({ body }) => body.includes(paymentId))).toHaveLength(6));
    await eventually(async () => expect(await harness.state(placed)).toBe('PAID'));
    expect(await harness.entries(placed)).toEqual(['HOLD', 'SELL']);
    expect(await harness.service.get(ProviderStatement).payments(placed.saleId)).toEqual([
      { paymentId, orderId: placed.rid, captured: price, refunded: 0 },
    ]);
  });

  it('the check names a wrong API key, and an address at which no sandbox answers', async () => {
    const { origin } = new URL((await harness.payment(await harness.order())).redirectUrl);
    all.gateway.answer = async () => 404;
    for (const [url, text] of [
      [origin, 'refuses SANDBOX_API_KEY'],
      [all.callbackUrl, "Check the sandbox's address"],
    ] as const) {
      const provider = new SandboxProvider({ url, apiKey: 'wrong', webhookSecrets: [], callbackUrl: url });
      expect(await provider.check()).toEqual([
        { check: 'book', result: 'failed', text: expect.stringContaining(text) },
      ]);
      await provider.disconnect();
    }
  });

  it('a capture whose webhook is lost is found by the sweeper before it releases anything', async () => {
    all.gateway.answer = async () => 500;
    const placed = await harness.order();
    await decide((await harness.payment(placed)).redirectUrl, { outcome: 'capture' });
    await harness.database.query('UPDATE orders SET pay_by = clock_timestamp() WHERE rid = $1', [placed.rid]);
    await eventually(async () => expect(await harness.state(placed)).toBe('PAID'));
  });

  it('closes an order after the provider was killed and restarted, as its records say', async () => {
    const placed = await harness.order();
    const { paymentId } = await harness.payment(placed);
    await all.sandbox.kill('SIGKILL');
    expect(await harness.cancel(placed)).toMatchObject({ ok: false, code: 'UNAVAILABLE' });
    const other = await harness.order();
    expect(await harness.startPayment(other)).toMatchObject({ ok: false, code: 'UNAVAILABLE' });
    expect(await harness.service.get(ProviderStatement).payments(placed.saleId)).toBe('unreachable');
    expect(await harness.state(placed)).toBe('CLOSING cancelled-by-buyer');
    await all.sandbox.restart();
    await eventually(async () => expect(await harness.state(placed)).toBe('CLOSED cancelled-by-buyer'), 30_000);
    expect(await harness.service.get(ProviderStatement).payments(placed.saleId)).toEqual([
      { paymentId, orderId: placed.rid, captured: 0, refunded: 0 },
    ]);
    expect(await harness.startPayment(other)).toMatchObject({ ok: true, value: { status: 201 } });
  });

  it('refunds a paid order of a withdrawn sale, and then releases its units', async () => {
    const sale = await harness.sale();
    const placed = await harness.order(sale);
    const { redirectUrl, paymentId } = await harness.payment(placed);
    await decide(redirectUrl, { outcome: 'capture' });
    await eventually(async () => expect(await harness.state(placed)).toBe('PAID'));
    await harness.service.publisher.publish('sale.changed', {
      saleId: sale.saleId,
      version: 9,
      state: 'WITHDRAWN',
      beforeArming: false,
    });
    await eventually(async () => expect(await harness.state(placed)).toBe('CLOSED sale-withdrawn'));
    expect(await harness.entries(placed)).toEqual(['HOLD', 'SELL', 'RELEASE']);
    expect(await harness.service.get(ProviderStatement).payments(sale.saleId)).toEqual([
      { paymentId, orderId: placed.rid, captured: price, refunded: price },
    ]);
  });

  it('refuses an invalid callback with the code for its fault', async () => {
    const send = (body: string, secret = webhookSecret) => all.forward(signatureOf(body, secret), Buffer.from(body));
    expect(await send('{}', 'another')).toMatchObject({ ok: false, code: 'BAD_SIGNATURE' });
    expect(await send('{}')).toMatchObject({
      ok: false,
      code: 'INVALID_REQUEST',
      extra: { errors: [{ message: expect.any(String) }] },
    });
    expect(
      await harness.service.client.request('payment-notice', { provider: 'cash', headers: {}, body: '' }),
    ).toMatchObject({ ok: false, code: 'NOT_FOUND' });
  });
});
