import { setTimeout as pause } from 'node:timers/promises';
import type { StatementPayment } from './sandbox.js';
import { FakeStripe, stripeSettings } from './fake-stripe.js';

interface SignedEvent {
  body: Buffer;
  headers: Record<string, string>;
}

const retryAfterMs = 1_000;

/**
 * A merchant's account at the fake Stripe, with a webhook that repeats each event until a platform takes it. Its payments are named by
 * our ids, and its dashboard has the methods of the sandbox's.
 */
export class StripeAccount {
  private readonly fake = new FakeStripe();
  private readonly stopped = new AbortController();
  private webhookUrl = '';

  /** Returns the settings of the order service. By default, the account allows so many calls that no test waits for its turn. */
  async start({ perSecond, perEndpoint } = { perSecond: 1_000, perEndpoint: 1_000 }): Promise<Record<string, string>> {
    Object.assign(this.fake, { callsPerSecond: perSecond, callsPerEndpoint: perEndpoint });
    const limits = { STRIPE_CALLS_PER_SECOND: String(perSecond), STRIPE_CALLS_PER_ENDPOINT: String(perEndpoint) };
    return { ...stripeSettings(await this.fake.start()), ...limits };
  }

  /** How many calls exceeded the limits. */
  get refusedCalls(): number {
    return this.fake.refusedCalls;
  }

  /** During the work, Stripe answers the first call about this order with 429. */
  throttleOnce<T>(orderId: string, work: () => Promise<T>): Promise<T> {
    this.fake.throttledOrders.add(orderId);
    return work().finally(() => this.fake.throttledOrders.delete(orderId));
  }

  sendEventsTo(gatewayUrl: string): void {
    this.webhookUrl = `${gatewayUrl}/v1/payments/callbacks/stripe`;
    this.fake.onEvent = (event: SignedEvent) => void this.deliver(event);
  }

  async stop(): Promise<void> {
    this.stopped.abort();
    await this.fake.stop();
  }

  /** Presses a button on a checkout page. After a declined card the page stays open, and Stripe sends nothing. */
  press(url: string, outcome: 'capture' | 'decline'): { paymentId: string; state: string } | null {
    const session = this.fake.sessions.get(url.split('/').at(-1));
    if (!session || session.status === 'expired') return null;
    if (session.status === 'open' && outcome === 'capture') {
      this.fake.pay(session);
      void this.deliver(this.fake.event('checkout.session.completed', session));
    }
    return { paymentId: session.client_reference_id, state: session.status === 'open' ? 'open' : 'captured' };
  }

  /** The payments of a sale that have taken money. Pending refunds and lost disputes count as returned. */
  async statement(saleId: string): Promise<StatementPayment[]> {
    const sessions: any[] = [...this.fake.sessions.values()];
    return sessions
      .filter((one) => one.payment_status === 'paid' && one.metadata.orderId.startsWith(`${saleId}.`))
      .map((session) => {
        const charge = this.fake.chargeOf(session);
        const { amount, currency } = charge;
        const returned = this.returnedOf(charge);
        const money = { amount: { amount, currency: currency.toUpperCase() }, returned };
        return { ...session.metadata, ...money, state: returned === amount ? 'refunded' : 'captured', refundId: null };
      });
  }

  /** Refunds `amount` in the dashboard, or what is left if that is less. False: nothing is left. */
  async refund(paymentId: string, _refundId: string, amount: number): Promise<boolean> {
    const session = this.fake.sessionOf(paymentId);
    const charge = this.fake.chargeOf(session);
    if (this.returnedOf(charge) === charge.amount) return false;
    void this.deliver(this.fake.refundByHand(session, Math.min(amount, charge.amount - charge.amount_refunded)));
    return true;
  }

  /** The buyer disputes the whole payment. */
  dispute(paymentId: string): Promise<void> {
    return this.deliver(this.fake.dispute(this.fake.sessionOf(paymentId)));
  }

  /** The merchant responds and the bank decides. The two webhooks arrive in reverse order. */
  async decideDispute(paymentId: string, result: 'won' | 'lost'): Promise<void> {
    const events = ['under_review', result].map((status) =>
      this.fake.advanceDispute(this.fake.sessionOf(paymentId), status),
    );
    for (const event of events.toReversed()) await this.deliver(event);
  }

  /** The bank reverses a lost dispute, and the merchant gets the money back. */
  reverseDispute(paymentId: string): Promise<void> {
    return this.deliver(this.fake.advanceDispute(this.fake.sessionOf(paymentId), 'won'));
  }

  /** New refunds of this payment fail or stay pending, as with a low balance. */
  holdRefunds(paymentId: string, status: 'failed' | 'pending'): void {
    this.fake.newRefunds.set(paymentId, status);
  }

  /** The balance is high enough again: pending refunds succeed, and so do new ones. */
  releaseRefunds(paymentId: string): void {
    for (const event of this.fake.finishRefunds(this.fake.sessionOf(paymentId))) void this.deliver(event);
  }

  /** Our ids of the refunds of this payment that are pending. */
  pendingRefunds(paymentId: string): string[] {
    const refunds: any[] = this.fake.refundsOf(this.fake.sessionOf(paymentId));
    return refunds.filter(({ status }) => status === 'pending').map(({ metadata }) => metadata.refundId);
  }

  private returnedOf(charge: { id: string; amount: number; amount_refunded: number }): number {
    const isLost = [...this.fake.disputes.values()].some((one) => one.charge === charge.id && one.status === 'lost');
    return isLost ? charge.amount : charge.amount_refunded;
  }

  private async deliver({ body, headers }: SignedEvent): Promise<void> {
    const { signal } = this.stopped;
    while (!signal.aborted) {
      const isTaken = await fetch(this.webhookUrl, { method: 'POST', headers, body: body.toString() })
        .then(async (response) => (await response.arrayBuffer()) && response.ok)
        .catch(() => false);
      if (isTaken) return;
      await pause(retryAfterMs, undefined, { signal }).catch(() => undefined);
    }
  }
}
