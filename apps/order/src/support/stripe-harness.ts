import { setTimeout } from 'node:timers/promises';
import { StripeProvider, type CallLimits, type PaymentOrder, type StripeSettings } from '@floodgate/payment-providers';
import { FakeStripe, stripeKey, stripeWebhookSecret, type SignedEvent } from '@floodgate/payment-providers/testing';
import { RequestError } from '@floodgate/platform';
import { StripeSessionStore } from '../payment/provider/stripe-session.store.js';
import { accepted } from './accepted.js';
import { OrderHarness, type Placed } from './order-harness.js';

export const returnUrl = 'https://shop.example/paid';
type Event = Pick<SignedEvent, 'body' | 'headers'>;

export interface StartedPayment {
  placed: Placed;
  paymentId: string;
  redirectUrl: string;
}

/**
 * The responses that a buyer got. `waits`: each time after which to try again, in milliseconds. `end`: the payment was
 * opened, the time to pay was over, or a response had no time (`nothing`).
 */
export interface PatientBuyer {
  waits: number[];
  end: 'open' | 'over' | 'nothing';
}

/** The order service with the fake Stripe as a second provider. */
export class StripeHarness {
  readonly stripe = new FakeStripe();
  at!: OrderHarness;
  provider!: StripeProvider;
  private settings!: StripeSettings;

  /** @param startService starts the order service, for tests that combine this harness with another */
  async start(
    limits: CallLimits = { perSecond: 10_000, perEndpoint: 10_000 },
    startService: typeof OrderHarness.start = (...options) => OrderHarness.start(...options),
  ): Promise<void> {
    const apiUrl = await this.stripe.start();
    this.settings = { secretKey: stripeKey, webhookSecret: stripeWebhookSecret, returnUrl, apiUrl, limits };
    this.at = await startService(undefined, undefined, (database) => [
      (this.provider = new StripeProvider(this.settings, new StripeSessionStore(database))),
    ]);
  }

  /** The provider of an installation that has another key. */
  providerWith(secretKey: string): StripeProvider {
    return new StripeProvider({ ...this.settings, secretKey }, new StripeSessionStore(this.at.database));
  }

  async stop(): Promise<void> {
    await this.at?.stop();
    await this.stripe.stop();
  }

  async started(placed?: Placed): Promise<StartedPayment> {
    const order = placed ?? (await this.at.order());
    const { paymentId, redirectUrl } = accepted(await this.at.startPayment(order, { provider: 'stripe' })).payment;
    return { placed: order, paymentId, redirectUrl };
  }

  /** An order that is paid by Stripe, and its checkout session. */
  async paid(placed?: Placed): Promise<StartedPayment & { session: ReturnType<FakeStripe['sessionOf']> }> {
    const payment = await this.started(placed);
    const session = this.stripe.sessionOf(payment.paymentId);
    this.stripe.pay(session);
    await this.outcomeOf(this.stripe.event('checkout.session.completed', session));
    return { ...payment, session };
  }

  /** Starts a payment, and tries again after the time in each response. */
  async payOnSignal(placed: Placed): Promise<PatientBuyer> {
    const waits: number[] = [];
    for (;;) {
      const outcome = await this.at.startPayment(placed, { provider: 'stripe' }).catch((error: unknown) => {
        if (error instanceof RequestError) return null;
        throw error;
      });
      if (outcome === null) {
        // The machine is too busy to answer in time. The gateway then answers 503, and asks the buyer to wait for one
        // or two seconds.
        await setTimeout(1_500);
        continue;
      }
      if (outcome.ok) return { waits, end: 'open' };
      if (outcome.code === 'INVALID_TRANSITION') return { waits, end: 'over' };
      const waitMs = outcome.extra?.['retryAfterMs'];
      if (outcome.code !== 'UNAVAILABLE' || typeof waitMs !== 'number') return { waits, end: 'nothing' };
      waits.push(waitMs);
      // The header `Retry-After` has whole seconds.
      await setTimeout(Math.ceil(waitMs / 1_000) * 1_000);
    }
  }

  /** Sends a webhook as the gateway does. Returns the outcome or the code of the refusal. */
  async outcomeOf({ body, headers }: Event): Promise<unknown> {
    const request = { provider: 'stripe', headers, body: body.toString('base64') };
    const response = await this.at.service.client.request('payment-notice', request);
    return response.ok ? response.value['outcome'] : response.code;
  }

  /** The POST requests that have `part` in their path or idempotency key. */
  posts(part: string): string[] {
    return this.stripe.requests.filter((request) => request.startsWith('POST') && request.includes(part));
  }

  sessionsOf(paymentId: string): number {
    return [...this.stripe.sessions.values()].filter((one) => one['client_reference_id'] === paymentId).length;
  }
}

export const paymentOrder = (changes: Partial<PaymentOrder> = {}): PaymentOrder => ({
  paymentId: `pay-${crypto.randomUUID()}`,
  orderId: `Sale.${crypto.randomUUID()}`,
  amount: { amount: 250, currency: 'GBP' },
  returnUrl: null,
  expiresAtMs: Date.now() + 60_000,
  ...changes,
});
