import { randomUUID } from 'node:crypto';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { fewAtOnce } from '@floodgate/platform/testing';
import type { Placed } from '../../support/order-harness.js';
import { OrderHarness } from '../../support/order-harness.js';

let harness: OrderHarness;
beforeAll(async () => {
  harness = await OrderHarness.start();
});
afterEach(() => {
  harness.provider.away = false;
});
afterAll(() => harness.stop());

const paymentsOf = (placed: Placed) =>
  harness.database.query<{ paymentId: string; state: string }>(
    'SELECT payment_id AS "paymentId", state FROM payment WHERE rid = $1 ORDER BY created_at',
    [placed.rid],
  );

describe('start-payment', () => {
  it("opens a payment that expires with the order's time to pay", async () => {
    const placed = await harness.order();
    const { payBy } = await harness.row(placed);
    expect(await harness.startPayment(placed)).toEqual({
      ok: true,
      value: {
        status: 201,
        replayed: false,
        payment: {
          paymentId: expect.stringMatching(/^[A-Za-z0-9._~-]{1,64}$/),
          provider: 'sandbox',
          amount: { amount: 250, currency: 'GBP' },
          redirectUrl: expect.stringMatching(/^http/),
          expiresAt: payBy!.toISOString(),
        },
      },
    });
  });

  describe.each([
    ['a provider that is called', null],
    ['a provider whose address is known', 'https://pay.example/known'],
  ])('at %s', (_name, address) => {
    beforeEach(() => void jest.spyOn(harness.provider, 'knownAddress').mockReturnValue(address));
    afterEach(() => void jest.restoreAllMocks());

    it('needs a call only for an unknown address', async () => {
      const placed = await harness.order();
      harness.provider.away = true;
      expect((await harness.startPayment(placed)).ok).toBe(address !== null);
      expect(await paymentsOf(placed)).toMatchObject([{ state: address === null ? 'STARTING' : 'OPEN' }]);
    });

    it('returns the live payment for another key, and the first response for the same key', async () => {
      const placed = await harness.order();
      const key = randomUUID();
      const first = await harness.startPayment(placed, { key });
      const payment = (first as { value: { payment: unknown } }).value.payment;
      const another = randomUUID();
      expect(await harness.startPayment(placed, { key: another })).toEqual({
        ok: true,
        value: { status: 200, replayed: false, payment },
      });
      expect(await harness.startPayment(placed, { key: another })).toEqual({
        ok: true,
        value: { status: 200, replayed: true, payment },
      });
      expect(await harness.startPayment(placed, { key })).toEqual({
        ok: true,
        value: { status: 201, replayed: true, payment },
      });
      expect(await harness.startPayment(placed, { key, returnUrl: 'https://shop.example/' })).toMatchObject({
        ok: false,
        code: 'IDEMPOTENCY_KEY_REUSED',
      });
      await harness.cancel(placed);
      expect(await harness.startPayment(placed, { key })).toEqual({
        ok: true,
        value: { status: 201, replayed: true, payment },
      });
      expect(await paymentsOf(placed)).toHaveLength(1);
    });

    it.each([
      ['one key', () => 'the same'],
      ['a key each', () => randomUUID()],
    ])('makes one payment for twenty concurrent starts, with %s', async (_, key) => {
      const placed = await harness.order();
      const outcomes = await Promise.all(
        Array.from({ length: 20 }, () => harness.startPayment(placed, { key: key() })),
      );
      const values = outcomes.map((outcome) => (outcome.ok ? outcome.value : null));
      expect(new Set(values.map((value) => value?.payment.paymentId)).size).toBe(1);
      expect(values.filter((value) => value?.status === 201 && !value.replayed)).toHaveLength(1);
      expect(await paymentsOf(placed)).toHaveLength(1);
    });
  });

  it('answers many concurrent buyers, each for their own order', async () => {
    const sale = await harness.sale({}, 30);
    const orders = await fewAtOnce(Array.from({ length: 30 }), () => harness.order(sale));
    const requests = orders.flatMap((placed, i) => [
      placed,
      i % 3 === 0 ? { ...placed, accountId: 'another-account' } : placed,
    ]);
    const outcomes = await Promise.all(requests.map((placed) => harness.startPayment(placed)));
    const seen = outcomes.map((outcome) => (outcome.ok ? outcome.value.payment.paymentId : outcome.code));
    expect(new Set(seen).size).toBe(31);
    orders.forEach((_, i) => expect(seen[2 * i + 1]).toBe(i % 3 === 0 ? 'NOT_FOUND' : seen[2 * i]));
    expect(outcomes.filter((outcome) => outcome.ok && outcome.value.status === 201)).toHaveLength(30);
  });

  it('stores no response while the provider is down, so the same key gets a payment afterwards', async () => {
    const placed = await harness.order();
    const key = randomUUID();
    harness.provider.away = true;
    expect(await harness.startPayment(placed, { key })).toMatchObject({ ok: false, code: 'UNAVAILABLE' });
    expect(await paymentsOf(placed)).toMatchObject([{ state: 'STARTING' }]);
    harness.provider.away = false;
    expect(await harness.startPayment(placed, { key })).toMatchObject({
      ok: true,
      value: { status: 201, replayed: false },
    });
    expect(await paymentsOf(placed)).toMatchObject([{ state: 'OPEN' }]);
  });

  it('starts another payment after an expired one', async () => {
    const placed = await harness.order();
    const first = await harness.payment(placed);
    await harness.database.query(`UPDATE payment SET state = 'EXPIRED' WHERE payment_id = $1`, [first.paymentId]);
    expect(await harness.startPayment(placed)).toMatchObject({ ok: true, value: { status: 201 } });
    expect((await paymentsOf(placed)).map((payment) => payment.state)).toEqual(['EXPIRED', 'OPEN']);
  });

  it.each([
    ['CLOSING', 'ORDERED'],
    ['STUCK', 'QUEUED'],
    ['PAID', 'PAID'],
    ['FULFILLED', 'FULFILLED'],
    ['REFUNDING', 'PAID'],
    ['CLOSED', 'RELEASED'],
  ] as const)('refuses an order in %s, and answers with its public state %s', async (state, seen) => {
    const placed = await harness.orderIn(state);
    expect(await harness.startPayment(placed)).toMatchObject({
      ok: false,
      code: 'INVALID_TRANSITION',
      extra: { state: seen },
    });
    expect(await paymentsOf(placed)).toEqual([]);
  });

  it('refuses an order whose time to pay is over although the sweeper has not closed it yet', async () => {
    const placed = await harness.order();
    await harness.database.query('UPDATE orders SET pay_by = clock_timestamp() WHERE rid = $1', [placed.rid]);
    expect(await harness.startPayment(placed)).toMatchObject({ ok: false, code: 'INVALID_TRANSITION' });
    expect(await paymentsOf(placed)).toEqual([]);
  });

  it("answers NOT_FOUND for another account's order and for unknown ids", async () => {
    const placed = await harness.order();
    for (const other of [
      { ...placed, accountId: 'another-account' },
      { ...placed, rid: `${placed.saleId}.AAAAAAAAAAAAAAAAAAAAAA` },
      { ...placed, rid: 'x' },
    ]) {
      expect(await harness.startPayment(other)).toMatchObject({ ok: false, code: 'NOT_FOUND' });
    }
  });

  it.each(['myapp://paid', 'mailto:a@b.example', 'javascript:alert(1)', `https://shop.example/${'x'.repeat(2_048)}`])(
    'refuses a return address that is not a web address, and writes nothing: %.40s',
    async (returnUrl) => {
      const placed = await harness.order();
      expect(await harness.startPayment(placed, { returnUrl })).toMatchObject({
        ok: false,
        code: 'INVALID_REQUEST',
        extra: { errors: [{ path: '/returnUrl' }] },
      });
      expect(await paymentsOf(placed)).toEqual([]);
      expect(await harness.startPayment(placed)).toMatchObject({ ok: true, value: { status: 201 } });
    },
  );

  it('is refused in a sale whose shop takes the payment', async () => {
    const placed = await harness.order(await harness.sale({ payment: 'shop' }));
    expect(await harness.startPayment(placed)).toMatchObject({ code: 'INVALID_TRANSITION', reason: 'paid-in-shop' });
    expect(await paymentsOf(placed)).toEqual([]);
  });

  it('is refused until the order has its address, which only its buyer learns', async () => {
    const placed = await harness.order();
    const [key, lacksAddress] = [randomUUID(), true];
    expect(await harness.startPayment(placed, { key, lacksAddress })).toMatchObject({
      reason: 'address-needed-to-pay',
    });
    expect(await harness.startPayment(placed, { accountId: 'eve', lacksAddress })).toMatchObject({ code: 'NOT_FOUND' });
    expect(await paymentsOf(placed)).toEqual([]);
    expect(await harness.startPayment(placed, { key })).toMatchObject({ value: { status: 201 } });
  });

  it('refuses an unknown provider', async () => {
    const placed = await harness.order();
    expect(await harness.startPayment(placed, { provider: 'cash' })).toMatchObject({
      ok: false,
      code: 'INVALID_REQUEST',
      extra: { errors: [{ path: '/provider' }] },
    });
  });
});
