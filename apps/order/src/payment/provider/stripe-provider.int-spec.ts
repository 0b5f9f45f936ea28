import { PaymentRefusedError, ProviderUnavailableError } from '@floodgate/payment-providers';
import { Jobs } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { currency, price } from '../../support/order-harness.js';
import { paymentOrder, returnUrl, StripeHarness } from '../../support/stripe-harness.js';
import { StripeSessionStore } from './stripe-session.store.js';

const harness = new StripeHarness();
const { stripe } = harness;
beforeAll(async () => {
  await harness.start();
  // They would add to the calls that the tests count.
  await harness.at.service.get(Jobs).stop('payment-poller', 'trial-checkout');
});
afterEach(() => {
  stripe.trouble = 'none';
});
afterAll(() => harness.stop());

/** Methods whose money comes days later: docs.stripe.com/payments/payment-methods, "Payment confirmation timing: Delayed". */
const delayedMethods = [
  'acss_debit',
  'au_becs_debit',
  'bacs_debit',
  'boleto',
  'customer_balance',
  'konbini',
  'multibanco',
  'nz_bank_account',
  'oxxo',
  'pay_by_bank',
  'payto',
  'sepa_debit',
  'sofort',
  'us_bank_account',
];

describe('a checkout session', () => {
  it('is created with our ids and amount, and the buyer is sent to its page', async () => {
    const { placed, paymentId, redirectUrl } = await harness.started();
    const session = stripe.sessionOf(paymentId);
    expect(redirectUrl).toBe(session['url']);
    expect(session).toMatchObject({
      amount_total: price,
      currency: currency.toLowerCase(),
      metadata: { paymentId, orderId: placed.rid },
      intent_metadata: { paymentId, orderId: placed.rid },
      success_url: returnUrl,
    });
    expect(harness.posts(`open.${paymentId}`)).toHaveLength(1);
  });

  it.each([
    ['Café "Zoë": 2 lamps', 'Café "Zoë": 2 lamps', 'Cafe Zoe 2'],
    ["Tom's\n<b>Lampenladen</b>", "Tom's <b>Lampenladen</b>", 'Toms b'],
    ['Lampenladen', 'Lampenladen', 'Lampenlade'],
    ['灯具店：台灯 2', '灯具店：台灯 2', null],
    [`a${'😀'.repeat(200)}`, `a${'😀'.repeat(124)}`, 'a'],
  ])('names shop and goods on the page, the receipt and the statement: %#', async (description, page, statement) => {
    const payment = paymentOrder({ description });
    await harness.provider.open(payment);
    expect(stripe.sessionOf(payment.paymentId)['shown']).toEqual({ page, receipt: page, statement });
  });

  it.each([
    [{ amount: 2_390, currency: 'EUR' }, 390, ['Lamp 2000', 'Shipping 390']],
    [{ amount: 390, currency: 'EUR' }, 390, ['Lamp 0', 'Shipping 390']],
    // Stripe takes dinars only in steps of ten.
    [{ amount: 2_000, currency: 'KWD' }, 395, ['Lamp 2000']],
  ])('shows the shipping fee in %j as a line of its own, if Stripe can state it', async (amount, shipping, lines) => {
    const payment = paymentOrder({ description: 'Lamp', amount, shipping });
    await harness.provider.open(payment);
    const shown: { name: string; amount: number }[] = stripe.sessionOf(payment.paymentId)['lines'];
    expect(shown.map((line) => `${line.name} ${line.amount}`)).toEqual(lines);
  });

  it("has the buyer's language and mail address, also if it is created at a later attempt without them", async () => {
    const placed = await harness.at.order();
    stripe.trouble = 'fail';
    await harness.at.startPayment(placed, { provider: 'stripe', language: 'de-CH', mail: 'ann@shop.example' });
    stripe.trouble = 'none';
    const { paymentId } = await harness.started(placed);
    expect(stripe.sessionOf(paymentId)).toMatchObject({ locale: 'de', customer_email: 'ann@shop.example' });
  });

  it.each([
    ['zh-CN', 'ann+shoes@shop.example', { locale: 'zh', customer_email: 'ann+shoes@shop.example' }, '运费'],
    ['fr', '王@例子.中国', { locale: null, customer_email: null }, 'Shipping'],
  ])('gets of the language %s and the address %s only what Stripe takes', async (language, mail, payer, fee) => {
    const payment = paymentOrder({ amount: { amount: 2_390, currency: 'EUR' }, shipping: 390, language, mail });
    await harness.provider.open(payment);
    expect(stripe.sessionOf(payment.paymentId)).toMatchObject({ ...payer, lines: [{}, { name: fee }] });
  });

  it('names the order if it has no description, and is found by a retry that has one', async () => {
    const payment = paymentOrder();
    stripe.trouble = 'lose';
    await expect(harness.provider.open(payment)).rejects.toThrow(ProviderUnavailableError);
    stripe.trouble = 'none';
    const retry = () => harness.provider.open({ ...payment, description: 'Lamps' });
    await expect(retry()).rejects.toThrow(/other data/);
    const session = stripe.sessionOf(payment.paymentId);
    expect([await retry(), harness.sessionsOf(payment.paymentId)]).toEqual([{ redirectUrl: session['url'] }, 1]);
    expect(session['shown']).toEqual({ page: `Order ${payment.orderId}`, receipt: null, statement: null });
  });

  it('offers only payment methods whose result is known at once', async () => {
    const { paymentId } = await harness.started();
    const offered: string[] = stripe.sessionOf(paymentId)['allowed_payment_method_types'];
    expect(offered).toEqual(expect.arrayContaining(['card', 'alipay', 'swish', 'wechat_pay']));
    expect(offered.filter((method) => delayedMethods.includes(method))).toEqual([]);
  });

  it('gets another idempotency key after Stripe failed, because Stripe repeats a failure', async () => {
    const placed = await harness.at.order();
    stripe.trouble = 'fail';
    expect(await harness.at.startPayment(placed, { provider: 'stripe' })).toMatchObject({ code: 'UNAVAILABLE' });
    stripe.trouble = 'none';
    const { paymentId } = await harness.started(placed);
    expect([harness.posts(`open.${paymentId}`).length, harness.posts(`open.${paymentId}.1`).length]).toEqual([2, 1]);
    expect(harness.sessionsOf(paymentId)).toBe(1);
  });

  it('is found if Stripe created it and answered with a failure', async () => {
    const placed = await harness.at.order();
    stripe.trouble = 'fail-late';
    expect(await harness.at.startPayment(placed, { provider: 'stripe' })).toMatchObject({ code: 'UNAVAILABLE' });
    stripe.trouble = 'none';
    const { paymentId, redirectUrl } = await harness.started(placed);
    expect([harness.sessionsOf(paymentId), redirectUrl]).toEqual([1, stripe.sessionOf(paymentId)['url']]);
  });

  it('has the amount in the units of Stripe', async () => {
    const yen = paymentOrder({ amount: { amount: 500, currency: 'JPY' } });
    await harness.provider.open(yen);
    expect(stripe.sessionOf(yen.paymentId)).toMatchObject({ amount_total: 500, currency: 'jpy' });
    const krona = paymentOrder({ amount: { amount: 700, currency: 'ISK' } });
    await harness.provider.open(krona);
    expect(stripe.sessionOf(krona.paymentId)).toMatchObject({ amount_total: 70_000, currency: 'isk' });
    expect(await harness.provider.read(krona.paymentId)).toMatchObject({ amount: { amount: 700, currency: 'ISK' } });
  });

  it.each([
    ['an amount that is too small', { amount: 5, currency: 'GBP' }],
    ['an amount that it cannot represent', { amount: 1_255, currency: 'KWD' }],
  ])('that Stripe refused to create because of %s needs no call to close it', async (_, amount) => {
    const refused = paymentOrder({ amount });
    await expect(harness.provider.open(refused)).rejects.toThrow(PaymentRefusedError);
    expect(await harness.provider.close(refused)).toMatchObject({ state: 'closed' });
    expect(await harness.provider.read(refused.paymentId)).toBeNull();
  });
});

describe('a close', () => {
  it('expires the session, so that a released order cannot be paid', async () => {
    const { placed, paymentId } = await harness.started();
    expect(await harness.at.cancel(placed)).toMatchObject({ ok: true });
    await eventually(async () => expect(await harness.at.state(placed)).toBe('CLOSED cancelled-by-buyer'));
    expect(stripe.sessionOf(paymentId)).toMatchObject({ status: 'expired', url: null });
    // The first call asks whether the buyer is paying. The second has no idempotency key of ours: Stripe would repeat a failure under
    // that key for a day.
    const calls = stripe.requests.filter((request) => request.includes(stripe.sessionOf(paymentId).id));
    expect(calls).toEqual([
      expect.stringMatching(/^GET /),
      expect.stringMatching(/^POST .+\/expire stripe-node-retry-/),
    ]);
  });

  it('of a session that was paid meanwhile marks the order as paid', async () => {
    const { placed, paymentId } = await harness.started();
    stripe.pay(stripe.sessionOf(paymentId));
    await harness.at.cancel(placed);
    await eventually(async () => expect(await harness.at.state(placed)).toBe('PAID'));
  });

  it('does not wait for money that takes days: the units are released, and the money is refunded when it comes', async () => {
    const { placed, paymentId } = await harness.started();
    const session = stripe.sessionOf(paymentId);
    stripe.pay(session, 'processing');
    expect(await harness.at.cancel(placed)).toMatchObject({ ok: false, code: 'INVALID_TRANSITION' });
    await harness.at.database.query('UPDATE orders SET pay_by = clock_timestamp() WHERE rid = $1', [placed.rid]);
    await eventually(async () => expect(await harness.at.units(placed)).toMatchObject({ held: 0 }));
    stripe.pay(session);
    expect(await harness.outcomeOf(stripe.event('checkout.session.async_payment_succeeded', session))).toBe('late');
    await eventually(() => expect(stripe.chargeOf(session)['refunded']).toBe(true));
  });

  it('of a session whose money did not arrive returns the state `declined`', async () => {
    const payment = paymentOrder();
    await harness.provider.open(payment);
    stripe.pay(stripe.sessionOf(payment.paymentId), 'failed');
    expect(await harness.provider.close(payment)).toMatchObject({ state: 'declined' });
  });

  it('needs no call for a payment that never reached Stripe, and forbids to open it later', async () => {
    const payment = paymentOrder();
    // An earlier test's refund may still be calling Stripe.
    await harness.at.service.runJob('refund');
    const before = stripe.requests.length;
    expect(await harness.provider.close(payment)).toMatchObject({ state: 'closed' });
    expect(await harness.provider.open(payment)).toEqual({ redirectUrl: returnUrl });
    expect(stripe.requests.length).toBe(before);
  });

  it.each(['lose', 'fail-late'] as const)(
    'expires a session whose creation Stripe did not confirm (%s)',
    async (trouble) => {
      const payment = paymentOrder();
      stripe.trouble = trouble;
      await expect(harness.provider.open(payment)).rejects.toThrow(ProviderUnavailableError);
      stripe.trouble = 'none';
      expect(await harness.provider.close(payment)).toMatchObject({ state: 'expired' });
      expect(stripe.sessionOf(payment.paymentId)).toMatchObject({ status: 'expired' });
    },
  );

  it('expires the session that it has made itself, although the start of the payment gives up meanwhile', async () => {
    const payment = paymentOrder();
    const store = new StripeSessionStore(harness.at.database);
    await store.begin([{ ...payment, turnAtMs: null }]);
    await store.request(payment.paymentId);
    stripe.trouble = 'lose';
    await expect(harness.provider.close(payment)).rejects.toThrow(ProviderUnavailableError);
    stripe.trouble = 'none';
    await store.undoRequest(payment.paymentId);
    await harness.provider.close(payment);
    expect(stripe.sessionOf(payment.paymentId)).toMatchObject({ status: 'expired' });
  });

  it.each(['break', 'fail'] as const)('keeps the units held while Stripe is down (%s)', async (trouble) => {
    const { placed } = await harness.started();
    stripe.trouble = trouble;
    expect(await harness.at.cancel(placed)).toMatchObject({ ok: false, code: 'UNAVAILABLE' });
    expect(await harness.at.units(placed)).toMatchObject({ held: 1 });
  });
});

describe('a webhook', () => {
  it('that shares a message with others has its own outcome, also beside a forged one', async () => {
    const payments = [await harness.started(), await harness.started()];
    const [first, second] = payments.map(({ paymentId }) => {
      const session = stripe.sessionOf(paymentId);
      stripe.pay(session);
      const { headers, body } = stripe.event('checkout.session.completed', session);
      return { provider: 'stripe', headers, body: body.toString('base64') };
    });
    const webhooks = [first!, { ...second!, headers: first!.headers }, second!, first!];
    const { all } = await harness.at.service.client.request('payment-notices', { notices: webhooks });
    expect(all.map((one) => (one.ok ? one.value['outcome'] : one.code))).toEqual([
      'mark-paid',
      'BAD_SIGNATURE',
      'mark-paid',
      'repeated',
    ]);
    for (const { placed } of payments) expect(await harness.at.row(placed)).toMatchObject({ state: 'PAID' });
  });

  it('signed by Stripe pays the order, once', async () => {
    const { placed, paymentId } = await harness.started();
    const session = stripe.sessionOf(paymentId);
    stripe.pay(session);
    const event = stripe.event('checkout.session.completed', session);
    expect(await harness.outcomeOf(event)).toBe('mark-paid');
    expect(await harness.outcomeOf(event)).toBe('repeated');
    expect(
      await harness.outcomeOf(
        stripe.event('payment_intent.succeeded', stripe.intents.get(String(session['payment_intent']))!),
      ),
    ).toBe('old-news');
    expect(await harness.at.state(placed)).toBe('PAID');
  });

  it.each([
    ['forged', () => stripe.event('checkout.session.completed', {}, { secret: 'whsec_of_another' }), 'BAD_SIGNATURE'],
    [
      'old',
      () => stripe.event('checkout.session.completed', {}, { atSeconds: Math.floor(Date.now() / 1000) - 301 }),
      'BAD_SIGNATURE',
    ],
    [
      'without a signature',
      () => ({ ...stripe.event('checkout.session.completed', {}), headers: {} }),
      'BAD_SIGNATURE',
    ],
    [
      'changed by a byte',
      () => {
        const { headers, body } = stripe.event('checkout.session.completed', {});
        return { headers, body: Buffer.from(`${body.toString()} `) };
      },
      'BAD_SIGNATURE',
    ],
  ])('%s is refused', async (_, event, code) => {
    expect(await harness.outcomeOf(event())).toBe(code);
  });

  const intent =
    (changes: object = {}) =>
    (session: any): object => ({
      id: 'pi_x',
      metadata: session.metadata,
      amount: price,
      currency: 'gbp',
      ...changes,
    });

  it.each([
    ['checkout.session.expired', (session: any) => session, 'keep', 'PENDING'],
    ['checkout.session.async_payment_failed', (session: any) => session, 'decline', 'CLOSED payment-declined'],
    ['checkout.session.async_payment_succeeded', (session: any) => session, 'mark-paid', 'PAID'],
    ['checkout.session.completed', (session: any) => ({ ...session, payment_status: 'unpaid' }), 'keep', 'PENDING'],
    ['payment_intent.amount_capturable_updated', intent(), 'keep', 'PENDING'],
    ['payment_intent.succeeded', intent({ amount_received: price }), 'mark-paid', 'PAID'],
    ['payment_intent.succeeded', intent({ amount_received: 1 }), 'wrong-amount', 'PENDING'],
    ['payment_intent.payment_failed', intent(), 'unknown-type', 'PENDING'],
    ['payment_intent.canceled', intent(), 'unknown-type', 'PENDING'],
    [
      'charge.refunded',
      () => ({ id: 'ch_of_another_shop', amount_refunded: 1, currency: 'gbp' }),
      'unknown-payment',
      'PENDING',
    ],
    ['refund.updated', () => ({ id: 're_x', status: 'succeeded' }), 'unknown-payment', 'PENDING'],
    ['invoice.paid', () => ({ id: 'in_x' }), 'unknown-payment', 'PENDING'],
    ['checkout.session.completed', (session: any) => ({ ...session, metadata: {} }), 'unknown-payment', 'PENDING'],
  ])('%s: %# has the outcome %s', async (type, object, outcome, state) => {
    const { placed, paymentId } = await harness.started();
    expect(await harness.outcomeOf(stripe.event(type, object(stripe.sessionOf(paymentId))))).toBe(outcome);
    expect(await harness.at.state(placed)).toBe(state);
  });
});
