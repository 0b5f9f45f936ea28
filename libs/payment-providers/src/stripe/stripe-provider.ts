import { idSchema, type Money } from '@floodgate/contracts';
import { Stripe } from 'stripe';
import { z } from 'zod';
import { CallBudget, type CallLimits } from '../call-budget.js';
import { stripeMode, type PaymentMode } from '../payment-mode.js';
import {
  moneyOf,
  PaymentProvider,
  ProviderUnavailableError,
  RefundFailedError,
  type AmountRange,
  type Dispute,
  type MovedMoney,
  type WebhookReading,
  type PaymentBacklog,
  type PaymentOrder,
  type ProviderFinding,
  type ProviderWebhook,
  type ProviderPayment,
  type ProviderState,
  type Span,
} from '../payment-provider.js';
import { CheckoutSessions, type Session } from './checkout-sessions.js';
import { OpeningQueue } from './opening-queue.js';
import type { StripeSessions } from './stripe-sessions.js';
import { fromStripe, stripeAmounts } from './stripe-amounts.js';
import { createdIn, StripeCharges } from './stripe-charges.js';
import { checkStripe } from './stripe-check.js';
import { called, stripeClients, StripeRefusal, type StripeClients } from './stripe-clients.js';
import { summaryOf } from './stripe-disputes.js';
import { idsIn, webhookOf, readEvent, refundReading, type EventReading } from './stripe-events.js';
import { StripeRefunds } from './stripe-refunds.js';

export interface StripeSettings {
  secretKey: string;
  webhookSecret: string;
  /** The return address for payments that have none of their own. */
  returnUrl: string;
  /** The address under which the check expects the webhook endpoint. */
  publicUrl?: string | undefined;
  /** Origin of Stripe's API. */
  apiUrl: string;
  limits: CallLimits;
}

/** The highest age of a signature, as Stripe recommends. Each delivery of a webhook is signed anew. */
const signatureAgeMaxSeconds = 300;
/** A session expires a day after its creation, and we may have retried its creation during that whole day. */
const sessionLifeMs = 86_400_000;
/** The signature proves that Stripe sent the event, but the fields depend on the API version. */
const eventSchema = z.object({ id: idSchema, type: z.string(), created: z.number(), data: z.unknown().nonoptional() });

/** The payment provider Stripe. All calls share one budget, and calls that close payments are made first. */
export class StripeProvider extends PaymentProvider {
  readonly name = 'stripe';
  override readonly needsMail = true;
  override readonly paymentsPerSecond: number;
  private readonly budget: CallBudget;
  private readonly clients: StripeClients;
  private readonly queue: OpeningQueue;
  private readonly sessions: CheckoutSessions;
  private readonly charges: StripeCharges;
  private readonly refunds: StripeRefunds;

  constructor(
    private readonly settings: StripeSettings,
    private readonly store: StripeSessions,
  ) {
    super();
    this.budget = new CallBudget(settings.limits);
    this.paymentsPerSecond = this.budget.opensPerSecond; // Before the budget is divided among instances.
    this.clients = stripeClients(settings.secretKey, settings.apiUrl, this.budget);
    this.queue = new OpeningQueue(this.budget, store);
    this.sessions = new CheckoutSessions(this.clients, store, this.queue, settings.returnUrl);
    this.charges = new StripeCharges(this.clients);
    this.refunds = new StripeRefunds(this.clients, this.charges);
  }

  override get mode(): PaymentMode {
    return stripeMode(this.settings);
  }

  override get backlog(): PaymentBacklog {
    return this.queue.backlog;
  }

  override amounts(currency: string): AmountRange {
    return stripeAmounts(currency);
  }

  override get callsPerSecond(): number {
    return this.budget.opensPerSecond;
  }

  override divide(instances: number): void {
    this.budget.divide(instances);
  }

  override async open(payment: PaymentOrder): Promise<{ redirectUrl: string }> {
    const session = await this.sessions.open(payment);
    // A session that has ended has no page any more; the buyer goes back and sees its state.
    return { redirectUrl: session?.url ?? payment.returnUrl ?? this.settings.returnUrl };
  }

  override async read(paymentId: string): Promise<ProviderPayment | null> {
    const session = await this.sessions.read(paymentId);
    return session && this.paymentOf(session);
  }

  override async close(payment: PaymentOrder): Promise<ProviderPayment> {
    const session = await this.sessions.close(payment);
    const { paymentId, orderId, amount } = payment;
    if (!session) return { paymentId, orderId, amount, state: 'closed' };
    const found = await this.paymentOf(session);
    // The buyer has completed the session, but the money arrives days later. The order does not wait: the money will be
    // handled as late money.
    return found.isConfirming ? { ...found, state: 'closed' } : found;
  }

  override async refund(paymentId: string, refundId: string, amount?: Money): Promise<ProviderPayment> {
    const session = await this.sessions.read(paymentId);
    const charge = session && chargeOf(session);
    if (!session || !charge) throw new ProviderUnavailableError(`stripe has no money of the payment ${paymentId}`);
    const payment = await this.paymentOf(session);
    if (payment.state === 'refunded') return payment;
    const metadata = { ...idsIn(session.metadata), refundId };
    if (!amount && !payment.chargedBack) {
      await this.refunds.giveRest(charge, metadata);
      return { ...payment, state: 'refunded', returned: payment.amount.amount };
    }
    const part = { ...payment.amount, amount: Math.min(amount?.amount ?? Infinity, leftOf(payment)) };
    await this.refunds.givePart(charge, metadata, part).catch((error: unknown) => {
      // An open dispute can still be won. After a lost one, retrying would only delay the escalation to staff.
      if (payment.chargedBack && error instanceof StripeRefusal && error.code === 'charge_disputed')
        throw new RefundFailedError('stripe does not refund a payment that was charged back', { cause: error });
      throw error;
    });
    return this.paymentOf(await this.sessions.retrieve(session.id, 'later'));
  }

  /** Finds sessions by the time at which they were begun: Stripe cannot list them by our ids, and its search lags behind. */
  override async *statement(orderPrefix: string): AsyncIterable<ProviderPayment> {
    const span = await this.store.span(orderPrefix);
    if (!span) return;
    const created = createdIn({ fromMs: span.fromMs - 60_000, untilMs: span.untilMs + sessionLifeMs });
    for await (const session of this.sessions.created(created, 'later')) {
      if (idsIn(session.metadata)?.orderId.startsWith(orderPrefix)) yield await this.paymentOf(session);
    }
  }

  override async *moved(within: Span): AsyncIterable<MovedMoney> {
    for await (const charge of this.charges.moved(within)) {
      const money = await this.charges.moneyOf(charge);
      if (money) yield money;
    }
  }

  override async money(paymentId: string): Promise<MovedMoney | null> {
    const session = await this.sessions.read(paymentId);
    if (!session) return null;
    const charge = chargeOf(session);
    // The charge has the amounts, also of a partial refund. A session without a charge has no money.
    return (charge && (await this.charges.moneyOf(charge))) ?? moneyOf(await this.paymentOf(session));
  }

  override async dispute(paymentId: string): Promise<Dispute | null> {
    const session = await this.sessions.read(paymentId);
    const charge = session && chargeOf(session);
    return charge && summaryOf(await this.charges.disputesOf(charge));
  }

  override disputes(sinceMs: number): Promise<Map<string, Dispute>> {
    return this.charges.disputedSince(sinceMs);
  }

  override async readWebhook(headers: Record<string, string>, body: Buffer): Promise<WebhookReading> {
    let event: Stripe.Event;
    try {
      event = this.clients.later.webhooks.constructEvent(
        body,
        headers['stripe-signature'] ?? '',
        this.settings.webhookSecret,
        signatureAgeMaxSeconds,
      );
    } catch (error) {
      return error instanceof Stripe.errors.StripeSignatureVerificationError ? 'bad-signature' : 'malformed';
    }
    if (!eventSchema.safeParse(event).success) return 'malformed';
    const reading = readEvent(event);
    if (reading.of !== null && 'charge' in reading.of) return this.refundWebhook(event, reading, reading.of.charge);
    if (reading.of === null || !('intent' in reading.of)) return webhookOf(event, reading, reading.of);
    const intent = await called(this.clients.later.paymentIntents.retrieve(reading.of.intent));
    return webhookOf(event, reading, idsIn(intent.metadata));
  }

  override check(): Promise<ProviderFinding[]> {
    return checkStripe(this.clients.later, this.settings, () => this.tryCheckout());
  }

  override async ping(): Promise<void> {
    await called(this.clients.later.checkout.sessions.list({ limit: 1 }));
  }

  override tryCheckout(): Promise<void> {
    return this.sessions.trial();
  }

  private async refundWebhook(event: Stripe.Event, reading: EventReading, chargeId: string): Promise<ProviderWebhook> {
    const money = await this.charges.moneyOf(await this.charges.retrieve(chargeId));
    if (!money) return webhookOf(event, reading, null);
    // More may have gone back when Stripe repeats the event, so the total belongs to the webhook's id.
    const { refunded, chargedBack } = money;
    const webhook = webhookOf(event, refundReading(reading, money), money);
    return { ...webhook, id: `${event.id}.${refunded}`, ...(chargedBack && { chargedBack }) };
  }

  private async paymentOf(session: Session): Promise<ProviderPayment> {
    const ids = idsIn(session.metadata);
    const amount = fromStripe(session.amount_total ?? 0, session.currency ?? 'xxx');
    const paid = stateOf(session);
    const charge = paid === 'captured' ? chargeOf(session) : null;
    const { returned, chargedBack } = charge ? await this.charges.givenBack(charge) : { returned: 0, chargedBack: 0 };
    const state = returned > 0 && returned >= amount.amount ? 'refunded' : paid;
    return {
      paymentId: ids?.paymentId ?? session.client_reference_id ?? session.id,
      orderId: ids?.orderId ?? 'none',
      state,
      amount,
      ...(returned > 0 ? { returned } : {}),
      ...(chargedBack > 0 ? { chargedBack } : {}),
      ...(state === 'open' && session.status === 'complete' ? { isConfirming: true } : {}),
    };
  }
}

/** The state of a session's payment, without regard to refunds. */
function stateOf({ status, payment_status: paymentStatus, payment_intent: intent }: Session): ProviderState {
  if (status !== 'complete') return status === 'expired' ? 'expired' : 'open';
  if (paymentStatus !== 'unpaid') return 'captured';
  // The buyer has completed the session; the money is still on its way or has failed to arrive.
  const failed =
    typeof intent === 'object' && (intent?.status === 'requires_payment_method' || intent?.status === 'canceled');
  return failed ? 'declined' : 'open';
}

const leftOf = ({ amount, returned = 0 }: ProviderPayment): number => amount.amount - returned;

function chargeOf({ payment_intent: intent }: Session): Stripe.Charge | null {
  const charge = typeof intent === 'object' ? intent?.latest_charge : null;
  return typeof charge === 'object' ? (charge ?? null) : null;
}
