import type { Stripe } from 'stripe';
import type { Dispute, MovedMoney, Span } from '../payment-provider.js';
import { fromStripe } from './stripe-amounts.js';
import { called, listed, StripeKeyRefusal, type StripeClients } from './stripe-clients.js';
import { summaryOf } from './stripe-disputes.js';
import { idOf, idsIn, isLateSuccess } from './stripe-events.js';

const pageSize = 100;

/** Reads from Stripe how much money was captured and refunded. */
export class StripeCharges {
  constructor(private readonly clients: StripeClients) {}

  /** The charges that were made, refunded or disputed within the span. */
  async *moved(within: Span): AsyncIterable<Stripe.Charge> {
    const { later } = this.clients;
    const created = createdIn(within);
    yield* listed(later.charges.list({ created, limit: pageSize, expand: ['data.refunds'] }));
    const expand = ['data.charge.refunds'];
    for await (const { charge } of listed(later.refunds.list({ created, limit: pageSize, expand })))
      if (charge !== null && typeof charge === 'object') yield charge;
    for await (const { charge } of listed(later.disputes.list({ created, limit: pageSize, expand })))
      if (typeof charge === 'object') yield charge;
    yield* this.refundedLate(within);
  }

  /** The state of the disputes opened since then, by our ID of the payment. Stripe can't list disputes by when they changed. */
  async disputedSince(fromMs: number): Promise<Map<string, Dispute>> {
    const query = { created: createdIn({ fromMs, untilMs: Infinity }), limit: pageSize, expand: ['data.charge'] };
    const found = new Map<string, Stripe.Dispute[]>();
    for await (const dispute of listed(this.clients.later.disputes.list(query))) {
      const charge = typeof dispute.charge === 'string' ? await this.retrieve(dispute.charge) : dispute.charge;
      const ids = idsIn(charge.metadata);
      if (ids) found.set(ids.paymentId, [...(found.get(ids.paymentId) ?? []), dispute]);
    }
    return new Map([...found].map(([paymentId, disputes]) => [paymentId, summaryOf(disputes)!]));
  }

  async disputesOf({ id }: Stripe.Charge): Promise<Stripe.Dispute[]> {
    return (await called(this.clients.later.disputes.list({ charge: id, limit: pageSize }))).data;
  }

  retrieve(id: string): Promise<Stripe.Charge> {
    return called(this.clients.later.charges.retrieve(id, { expand: ['refunds'] }));
  }

  /** All refunds of a charge. One that was read with its refunds needs no call, unless it has more than ten. */
  async refundsOf({ id, refunds }: Stripe.Charge): Promise<Stripe.Refund[]> {
    if (refunds && !refunds.has_more) return refunds.data;
    const all: Stripe.Refund[] = [];
    for await (const one of listed(this.clients.later.refunds.list({ charge: id, limit: pageSize }))) all.push(one);
    return all;
  }

  /**
   * Null for a charge without our ids (the Stripe account may be used for other sales too), and for a charge that was
   * not captured.
   */
  async moneyOf(charge: Stripe.Charge): Promise<MovedMoney | null> {
    const ids = idsIn(charge.metadata);
    if (!ids || !charge.captured) return null;
    const taken = fromStripe(charge.amount_captured, charge.currency);
    const { returned: refunded, chargedBack } = await this.givenBack(charge);
    return {
      ...ids,
      currency: taken.currency,
      captured: taken.amount,
      refunded,
      ...(chargedBack > 0 && { chargedBack }),
    };
  }

  /**
   * `returned`: the refunds that have succeeded, plus `chargedBack`, the lost disputes. Both are in our minor units, and never exceed the
   * charge. The charge's own fields `amount_refunded` and `refunded` also count refunds that are pending.
   */
  async givenBack(charge: Stripe.Charge): Promise<{ returned: number; chargedBack: number }> {
    const ours = (amount: number): number => fromStripe(amount, charge.currency).amount;
    const refunds = charge.amount_refunded === 0 ? [] : await this.refundsOf(charge);
    const refunded = ours(totalOf(refunds.filter(({ status }) => status === 'succeeded')));
    const dispute = charge.disputed ? summaryOf(await this.disputesOf(charge)) : null;
    const returned = Math.min(ours(charge.amount_captured), refunded + (dispute?.lostAmount ?? 0));
    return { returned, chargedBack: Math.max(0, returned - refunded) };
  }

  /**
   * The charges with a refund of the dashboard that was pending, and has succeeded within the span. Only events have this time. Our own
   * refunds are left out, because the refund worker asks about them.
   */
  private async *refundedLate(within: Span): AsyncIterable<Stripe.Charge> {
    const query = { type: 'refund.updated', created: createdIn(within), limit: pageSize };
    try {
      for await (const event of listed(this.clients.later.events.list(query))) {
        if (!isLateSuccess(event) || event.data.object.metadata?.['refundId']) continue;
        const charge = idOf(event.data.object.charge);
        if (charge !== undefined) yield await this.retrieve(charge);
      }
    } catch (error) {
      // The rest of the comparison works without events. The check of the provider names the missing permission.
      if (!(error instanceof StripeKeyRefusal && error.lacks === 'permission')) throw error;
    }
  }
}

export const totalOf = (all: readonly { amount: number }[]): number => all.reduce((sum, { amount }) => sum + amount, 0);

/** Stripe's times are whole seconds. Round outwards: an event on the edge belongs to both spans rather than to none. */
export function createdIn({ fromMs, untilMs }: Span): { gte: number; lt: number } {
  return {
    gte: Math.max(0, Math.floor(fromMs / 1000)),
    lt: Math.ceil(Math.min(untilMs, Date.UTC(2100, 0, 1)) / 1000),
  };
}
