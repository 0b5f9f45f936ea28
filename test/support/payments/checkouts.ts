import type { Chance } from '../../../tools/scenario/src/plan/random.js';
import { expectStatus, type Api, type ApiResponse } from '../api.js';
import { eventually } from '../eventually.js';
import type { StatementPayment } from './sandbox.js';

export const patience = { timeoutMs: 120_000 };
/** The share of Stripe's webhooks that get lost. */
const lostShare = 0.12;

/** A page on which a buyer pays. Calling it presses one of its buttons. */
export type PaymentPage = (outcome: 'capture' | 'decline') => Promise<void>;

/** The ways from a started payment to the page of its provider. */
export class Checkouts {
  /** @param stripe the fake for Stripe, if the platform has this provider */
  constructor(
    private readonly api: Api,
    private readonly chance: Chance,
    private readonly stripe: any,
  ) {}

  /** Null: the provider refuses the payment, or it has ended. */
  async open({ paymentId, provider, redirectUrl }: Record<string, string>): Promise<PaymentPage | null> {
    if (provider === 'stripe') return (outcome) => this.payAtStripe(paymentId!, outcome);
    const url = provider!.startsWith('sandbox') ? redirectUrl! : await this.walletPage(paymentId!, provider!);
    return url === null ? null : (outcome) => this.click(url, outcome);
  }

  /** The payments of a sale at Stripe that have moved money, as the sandbox would list them. */
  stripeStatement(saleId: string): Pick<StatementPayment, 'paymentId' | 'orderId' | 'state' | 'refundId'>[] {
    const sessions: any[] = [...(this.stripe?.sessions.values() ?? [])];
    return sessions
      .filter((one) => one.payment_status === 'paid' && one.metadata.orderId.startsWith(`${saleId}.`))
      .map((session) => {
        const charge = this.stripe.chargeOf(session);
        const refunds = [...this.stripe.refunds.values()].filter((one) => one.charge === charge.id);
        const refundId = refunds.map(({ metadata }) => metadata.refundId).join() || null;
        return { ...session.metadata, state: charge.refunded ? 'refunded' : 'captured', refundId };
      });
  }

  /** Goes through our payment page, on a computer or a phone. */
  private async walletPage(paymentId: string, provider: string): Promise<string | null> {
    const body = { provider, device: this.chance.happens(`phone|${paymentId}`, 0.5) ? 'phone' : 'computer' };
    const response = await persist(() => this.api.call('POST', `/v1/payments/${paymentId}/page`, { body }));
    const way = response.status === 409 ? null : expectStatus(200, response).way;
    if (!way) return null;
    if (provider === 'wechat-pay') return way.text ?? way.url;
    // Alipay makes the trade when the browser comes.
    const page = await eventually(() => fetch(way.url, { redirect: 'manual' }), patience);
    await page.arrayBuffer();
    return page.headers.get('location');
  }

  /** Clicks again and again if the provider is down. The response 409 means: too late to pay. */
  private async click(url: string, outcome: 'capture' | 'decline'): Promise<void> {
    const status = await eventually(() => this.api.buyer().settle(url, { outcome }), patience);
    if (status !== 202 && status !== 409) throw new Error(`the provider's page answered ${status}`);
  }

  /** After a declined card, Stripe's page stays open and sends nothing. */
  private async payAtStripe(paymentId: string, outcome: 'capture' | 'decline'): Promise<void> {
    const session = [...this.stripe.sessions.values()].find((one) => one.client_reference_id === paymentId);
    if (outcome === 'decline' || session?.status !== 'open') return;
    this.stripe.pay(session);
    if (this.chance.happens(`lost|${paymentId}`, lostShare)) return;
    const { body, headers } = this.stripe.event('checkout.session.completed', session);
    const send = () => this.api.call('POST', '/v1/payments/callbacks/stripe', { body: body.toString(), headers });
    for (const response of await Promise.all([persist(send), persist(send)])) expectStatus(200, response);
  }
}

/** Repeats a request while the response is 503 or 429. `request` must use the same idempotency key each time. */
export const persist = (request: () => Promise<ApiResponse>): Promise<ApiResponse> =>
  eventually(async () => {
    const response = await request();
    if (response.status === 503 || response.status === 429)
      throw new Error(`still ${response.status} ${response.body.code}`);
    return response;
  }, patience);
