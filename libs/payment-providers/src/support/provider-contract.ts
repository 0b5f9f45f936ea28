import { randomBytes } from 'node:crypto';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import {
  ProviderUnavailableError,
  type PaymentOrder,
  type PaymentProvider,
  type ProviderPayment,
  type ProviderWebhook,
} from '../payment-provider.js';
import { providerRefundId } from '../refund-id.js';

export interface SentWebhook {
  /** With lower-case names. */
  headers: Record<string, string>;
  body: Buffer;
}

/** `down`: requests have no effect. `lost-responses`: they take effect, but the connection breaks before the response. */
export type Fault = 'none' | 'down' | 'lost-responses';

/** How the contract tests control and inspect a provider's fake, without going through the adapter. */
export interface ContractFake {
  /** A currency that the provider accepts. */
  currency: string;
  /** Stores a new payment, as the order service does before any call. Only for adapters that read that row. */
  save?(payment: PaymentOrder): void | Promise<void>;
  /** Takes the buyer on to the provider's checkout and returns its URL. Only if `open` leads to Floodgate's payment page. */
  choose?(payment: PaymentOrder): Promise<string>;
  /** Pays as the buyer, unless the checkout no longer accepts payment. */
  pay(checkoutUrl: string): void | Promise<void>;
  /** The provider's own records of a payment: one entry per checkout, in minor units. */
  recordsOf(payment: PaymentOrder): Promise<{ captured: number; refunded: number }[]>;
  /** Every webhook sent so far. */
  webhooks(): SentWebhook[];
  setFault(fault: Fault): void | Promise<void>;
  stop?(): Promise<void>;
}

export interface ContractSubject {
  provider: PaymentProvider;
  fake: ContractFake;
}

const price = 2_500;

/** Declares the tests that every {@link PaymentProvider} must pass. `start` runs once, before the first of them. */
export function describeProviderContract(name: string, start: () => Promise<ContractSubject>): void {
  describe(`the contract of ${name}`, () => {
    const driver = new Driver();
    beforeAll(async () => {
      Object.assign(driver, await start());
    });
    afterEach(async () => driver.fake?.setFault('none'));
    afterAll(async () => {
      await driver.provider?.disconnect();
      await driver.fake?.stop?.();
    });

    describe('opening', () => {
      openingTests(driver);
    });
    describe('closing', () => {
      closingTests(driver);
    });
    describe('refunding', () => {
      refundTests(driver);
    });
    describe('reconciliation', () => {
      reconciliationTests(driver);
    });
    describe('webhooks', () => {
      webhookTests(driver);
    });
    describe('availability', () => {
      availabilityTests(driver);
    });
  });
}

function openingTests(at: Driver): void {
  it('reports an unpaid payment as open and a paid one as captured, with our IDs and amount', async () => {
    const payment = await at.newPayment();
    const checkoutUrl = await at.open(payment);
    expect(await at.provider.read(payment.paymentId)).toMatchObject({ ...idsOf(payment), state: 'open' });
    await at.fake.pay(checkoutUrl);
    expect(await at.provider.read(payment.paymentId)).toMatchObject({ ...idsOf(payment), state: 'captured' });
    expect(await at.fake.recordsOf(payment)).toEqual([{ captured: price, refunded: 0 }]);
  });

  it.each(['none', 'lost-responses'] as const)('creates one checkout when repeated (fault: %s)', async (fault) => {
    const payment = await at.newPayment();
    await at.attempt(fault, () => at.open(payment));
    await at.fake.pay(await at.open(payment));
    expect(await at.fake.recordsOf(payment)).toEqual([{ captured: price, refunded: 0 }]);
  });

  it('returns null for an unknown payment', async () => {
    const paymentId = newId('pay-');
    expect([await at.provider.read(paymentId), await at.provider.money(paymentId)]).toEqual([null, null]);
  });
}

function closingTests(at: Driver): void {
  const ended = { state: expect.stringMatching(/^(closed|expired)$/) };

  it.each(['none', 'lost-responses'] as const)('stops the buyer from paying (fault: %s)', async (fault) => {
    const payment = await at.newPayment();
    const checkoutUrl = await at.open(payment);
    await at.attempt(fault, () => at.provider.close(payment));
    expect(await at.provider.close(payment)).toMatchObject({ ...idsOf(payment), ...ended });
    await at.fake.pay(checkoutUrl);
    expect(await at.fake.recordsOf(payment)).toEqual([{ captured: 0, refunded: 0 }]);
    expect(await at.provider.read(payment.paymentId)).toMatchObject(ended);
  });

  it('reports a payment that the buyer completed first, and leaves its money alone', async () => {
    const payment = await at.paid();
    expect(await at.provider.close(payment)).toMatchObject({ ...idsOf(payment), state: 'captured' });
    expect(await at.fake.recordsOf(payment)).toEqual([{ captured: price, refunded: 0 }]);
  });

  it('stops a delayed open request from creating a checkout that can be paid', async () => {
    const payment = await at.newPayment();
    expect(await at.provider.close(payment)).toMatchObject({ ...idsOf(payment), ...ended });
    await at.fake.pay(await at.open(payment));
    expect((await at.fake.recordsOf(payment)).filter(({ captured }) => captured > 0)).toEqual([]);
  });
}

function refundTests(at: Driver): void {
  it.each(['none', 'lost-responses'] as const)('returns everything once (fault: %s)', async (fault) => {
    const payment = await at.paid();
    await at.attempt(fault, () => at.provider.refund(payment.paymentId, refundIdOf(payment, 0)));
    expect(await at.refund(payment, 0)).toMatchObject({ ...idsOf(payment), state: 'refunded' });
    expect(await at.refund(payment, 1)).toMatchObject({ state: 'refunded' });
    expect(await at.fake.recordsOf(payment)).toEqual([{ captured: price, refunded: price }]);
  });

  it('returns a part once per refund ID, and reports the total so far', async () => {
    const payment = await at.paid();
    expect(await at.refund(payment, 0, 1_000)).toMatchObject({ state: 'captured', returned: 1_000 });
    expect(await at.refund(payment, 0, 1_000)).toMatchObject({ state: 'captured', returned: 1_000 });
    expect(await at.refund(payment, 1, 1_000)).toMatchObject({ state: 'captured', returned: 2_000 });
    expect(await at.fake.recordsOf(payment)).toEqual([{ captured: price, refunded: 2_000 }]);
  });

  it('returns only what is left if asked for more', async () => {
    const payment = await at.paid();
    await at.refund(payment, 0, 2_000);
    expect(await at.refund(payment, 1, 2_000)).toMatchObject({ state: 'refunded' });
    expect(await at.fake.recordsOf(payment)).toEqual([{ captured: price, refunded: price }]);
  });

  it('fails for an unpaid payment', async () => {
    const payment = await at.newPayment();
    await at.open(payment);
    await expect(at.provider.refund(payment.paymentId, refundIdOf(payment, 0))).rejects.toThrow(
      ProviderUnavailableError,
    );
  });
}

function reconciliationTests(at: Driver): void {
  it("lists a sale's payments, and no other sale's", async () => {
    const saleId = newId('Sale');
    const payments = [await at.paid(saleId), await at.paid(saleId)];
    await at.paid();
    const listed = await listOf(at.provider.statement(`${saleId}.`));
    expect(listed).toHaveLength(2);
    for (const payment of payments)
      expect(listed).toContainEqual(expect.objectContaining({ ...idsOf(payment), state: 'captured' }));
  });

  it('reports the money that moved in a time span, and none outside it', async () => {
    const payment = await at.paid();
    await at.refund(payment, 0, 1_000);
    const unpaid = await at.newPayment();
    await at.open(unpaid);
    const { paymentId, orderId } = payment;
    const money = { paymentId, orderId, currency: at.fake.currency, captured: price, refunded: 1_000 };
    const moved = (fromMinutes: number, untilMinutes: number) =>
      listOf(at.provider.moved({ fromMs: inMinutes(fromMinutes), untilMs: inMinutes(untilMinutes) }));

    expect(await at.provider.money(paymentId)).toMatchObject(money);
    const recent = await moved(-10, 10);
    expect(recent).toContainEqual(expect.objectContaining(money));
    expect(recent).not.toContainEqual(expect.objectContaining({ paymentId: unpaid.paymentId }));
    expect(await moved(-120, -60)).toEqual([]);
  });
}

function webhookTests(at: Driver): void {
  it('report a capture with our IDs and amount, and keep their ID when redelivered', async () => {
    const payment = await at.paid();
    const { sent, read } = await at.webhook(payment, 'payment.captured', price);
    expect(read).toMatchObject(idsOf(payment));
    expect(await at.provider.readWebhook(sent.headers, sent.body)).toEqual(read);
  });

  it('report refunds with the total returned so far, each under its own ID', async () => {
    const payment = await at.paid();
    const ids = new Set<string>();
    for (const [number, type, total] of [
      [0, 'payment.partly-refunded', 1_000],
      [1, 'payment.partly-refunded', 2_000],
      [2, 'payment.refunded', price],
    ] as const) {
      await at.refund(payment, number, 1_000);
      ids.add((await at.webhook(payment, type, total)).read.id);
    }
    expect(ids.size).toBe(3);
  });

  it('are rejected if they were altered', async () => {
    const { sent } = await at.webhook(await at.paid(), 'payment.captured', price);
    // Changing only these digits keeps JSON and forms well-formed.
    const altered = sent.body.toString().replaceAll(/[1-8]/g, (digit) => String(Number(digit) + 1));
    expect(await at.provider.readWebhook(sent.headers, Buffer.from(altered))).toBe('bad-signature');
  });

  it.each(['', '{}', 'null', '{"id":'])('are rejected without throwing if the body is %j', async (body) => {
    expect(await at.provider.readWebhook({}, Buffer.from(body))).toMatch(/^(bad-signature|malformed)$/);
  });
}

function availabilityTests(at: Driver): void {
  it('passes the ping and the check while the provider is up', async () => {
    await at.provider.ping();
    expect((await at.provider.check()).filter(({ result }) => result === 'failed')).toEqual([]);
  });

  it('reports an outage as a finding of the check', async () => {
    await at.fake.setFault('down');
    expect(await at.provider.check()).toContainEqual(expect.objectContaining({ result: 'failed' }));
  });

  it.each<[string, (payment: PaymentOrder) => Promise<unknown>]>([
    ['ping', () => at.provider.ping()],
    ['read', ({ paymentId }) => at.provider.read(paymentId)],
    ['close', (payment) => at.provider.close(payment)],
    ['refund', (payment) => at.provider.refund(payment.paymentId, refundIdOf(payment, 0))],
    ['statement', ({ orderId }) => listOf(at.provider.statement(orderId))],
    ['moved', () => listOf(at.provider.moved({ fromMs: inMinutes(-10), untilMs: inMinutes(10) }))],
  ])('throws from %s during an outage, instead of guessing', async (_, call) => {
    const payment = await at.paid();
    await at.fake.setFault('down');
    await expect(call(payment)).rejects.toThrow(ProviderUnavailableError);
  });
}

/** Plays the order service and the buyer. */
class Driver implements ContractSubject {
  provider!: PaymentProvider;
  fake!: ContractFake;

  async newPayment(saleId = newId('Sale')): Promise<PaymentOrder> {
    const payment = {
      paymentId: newId('pay-'),
      orderId: newId(`${saleId}.`),
      amount: { amount: price, currency: this.fake.currency },
      returnUrl: null,
      expiresAtMs: inMinutes(10),
      description: 'Hearth & Home: Lamp',
    };
    await this.fake.save?.(payment);
    return payment;
  }

  /** Returns the URL of the provider's checkout. */
  async open(payment: PaymentOrder): Promise<string> {
    const { redirectUrl } = await this.provider.open(payment);
    return this.fake.choose?.(payment) ?? redirectUrl;
  }

  async paid(saleId?: string): Promise<PaymentOrder> {
    const payment = await this.newPayment(saleId);
    await this.fake.pay(await this.open(payment));
    return payment;
  }

  /** Retries like the refund worker, because an adapter throws while its provider is still processing the refund. */
  refund(payment: PaymentOrder, number: number, amount?: number): Promise<ProviderPayment> {
    const part = amount === undefined ? undefined : { ...payment.amount, amount };
    return eventually(() => this.provider.refund(payment.paymentId, refundIdOf(payment, number), part));
  }

  /** Makes a call during a fault, which may make it fail. */
  async attempt(fault: Fault, call: () => Promise<unknown>): Promise<void> {
    await this.fake.setFault(fault);
    await call().catch((error: unknown) => {
      if (!(error instanceof ProviderUnavailableError)) throw error;
    });
    await this.fake.setFault('none');
  }

  /** Waits for a webhook about the payment that the adapter reads as this type and amount. */
  webhook(
    { paymentId }: PaymentOrder,
    type: string,
    amount: number,
  ): Promise<{ sent: SentWebhook; read: ProviderWebhook }> {
    return eventually(async () => {
      const seen: string[] = [];
      for (const sent of this.fake.webhooks().toReversed()) {
        const read = await this.provider.readWebhook(sent.headers, sent.body);
        if (typeof read === 'string') throw new Error(`the adapter rejects a genuine webhook: ${read}`);
        if (read.paymentId !== paymentId) continue;
        if (read.type === type && read.amount.amount === amount) return { sent, read };
        seen.push(`${read.type} of ${read.amount.amount}`);
      }
      throw new Error(`expected a ${type} of ${amount}, but got: ${seen.join(', ') || 'no webhook'}`);
    });
  }
}

async function listOf<T>(items: AsyncIterable<T>): Promise<T[]> {
  const list: T[] = [];
  for await (const item of items) list.push(item);
  return list;
}

const newId = (prefix: string): string => `${prefix}${randomBytes(10).toString('hex')}`;
const inMinutes = (minutes: number): number => Date.now() + minutes * 60_000;
const idsOf = ({ paymentId, orderId, amount }: PaymentOrder) => ({ paymentId, orderId, amount });
const refundIdOf = ({ paymentId }: PaymentOrder, number: number): string =>
  providerRefundId({ paymentId, number, failures: 0 });
