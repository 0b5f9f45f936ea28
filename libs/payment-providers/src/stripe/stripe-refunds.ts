import { randomUUID } from 'node:crypto';
import type { Money } from '@floodgate/contracts';
import type { Stripe } from 'stripe';
import { ProviderUnavailableError, RefundFailedError } from '../payment-provider.js';
import { toStripe } from './stripe-amounts.js';
import { totalOf, type StripeCharges } from './stripe-charges.js';
import { called, StripeUnavailableError, type StripeClients } from './stripe-clients.js';
import { idOf } from './stripe-events.js';

/** `refundId`: the id that we gave the refund. */
type Metadata = Stripe.MetadataParam & { refundId: string };

/**
 * Refunds at Stripe, each once. A refund counts when it has succeeded. If the merchant's balance is too low, it is pending for up to 45
 * days: https://docs.stripe.com/refunds (2026). The methods then throw, and the next call finds the same refund by our id. A refund
 * that has succeeded can still fail later; then Stripe sends a webhook.
 */
export class StripeRefunds {
  constructor(
    private readonly clients: StripeClients,
    private readonly charges: StripeCharges,
  ) {}

  /** Returns the money that was not returned yet, and resolves when all money of the charge is back. */
  async giveRest(charge: Stripe.Charge, metadata: Metadata): Promise<void> {
    const refunds = await this.charges.refundsOf(charge);
    const own = refunds.filter((refund) => hasId(refund, metadata));
    const standing = refunds.filter((refund) => !hasFailed(refund));
    const isAllRequested = totalOf(standing) >= charge.amount_captured;
    if (!isAllRequested) {
      own.filter(hasFailed).forEach(demandSuccess);
      // Our first refund has left out a pending one of the dashboard, which has failed since.
      const key = own.length === 0 ? metadata.refundId : `${metadata.refundId}.rest-${own.length}`;
      demandSuccess(await this.create(charge, { metadata }, key, own));
    }
    standing.forEach(demandSuccess);
  }

  /** Returns a part. Stripe forgets keys after a day, so this first looks whether an earlier try has made the refund. */
  async givePart(charge: Stripe.Charge, metadata: Metadata, part: Money): Promise<void> {
    const amount = toStripe(part)?.amount;
    if (amount === undefined) throw new ProviderUnavailableError('stripe cannot return exactly this amount');
    const refunds = await this.charges.refundsOf(charge);
    const own = refunds.find((refund) => hasId(refund, metadata));
    if (own) return demandSuccess(own);
    const standing = refunds.filter((refund) => !hasFailed(refund));
    // Pending refunds hold the money. Their end decides how much is left for this one.
    if (totalOf(standing) + amount > charge.amount_captured) standing.forEach(demandSuccess);
    // A retry may find less money. Stripe refuses a key that it knows with another amount.
    demandSuccess(await this.create(charge, { metadata, amount }, `${metadata.refundId}.${amount}`, []));
  }

  /**
   * Stripe repeats a failure under its key for a day. So this looks whether the refund exists, and takes another key if not.
   * @param earlier the refunds with the same id of ours that existed before
   */
  private async create(
    charge: Stripe.Charge,
    wanted: { metadata: Metadata; amount?: number },
    key: string,
    earlier: readonly Stripe.Refund[],
  ): Promise<Stripe.Refund> {
    const request = { payment_intent: idOf(charge.payment_intent)!, ...wanted };
    const send = (idempotencyKey: string): Promise<Stripe.Refund> =>
      called(this.clients.later.refunds.create(request, { idempotencyKey }));
    try {
      return await send(key);
    } catch (error) {
      if (!(error instanceof StripeUnavailableError)) throw error;
      const refunds = await this.charges.refundsOf(await this.charges.retrieve(charge.id));
      const made = refunds.find((one) => hasId(one, wanted.metadata) && !earlier.some(({ id }) => id === one.id));
      return made ?? send(`${key}.${randomUUID()}`);
    }
  }
}

const hasId = ({ metadata }: Stripe.Refund, { refundId }: Metadata): boolean => metadata?.['refundId'] === refundId;
const hasFailed = ({ status }: Stripe.Refund): boolean => status === 'failed' || status === 'canceled';

function demandSuccess(refund: Stripe.Refund): void {
  const { status, failure_reason: failure, pending_reason: delay } = refund;
  if (hasFailed(refund)) throw new RefundFailedError(`stripe could not return the money: ${failure ?? status}`);
  if (status !== 'succeeded')
    throw new ProviderUnavailableError(`stripe is still returning the money: ${delay ?? status}`);
}
