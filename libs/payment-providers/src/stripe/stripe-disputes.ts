import type { Stripe } from 'stripe';
import type { Dispute, DisputeState } from '../payment-provider.js';
import { fromStripe } from './stripe-amounts.js';

const mostUrgentFirst: readonly DisputeState[] = ['open', 'inquiry', 'lost', 'won'];

/** Sums up the disputes of one charge, which can have several. Null: there are none. */
export function summaryOf(disputes: readonly Stripe.Dispute[]): Dispute | null {
  const state = mostUrgentFirst.find((wanted) => disputes.some((one) => stateOfDispute(one) === wanted));
  if (state === undefined) return null;
  const lost = disputes.filter((one) => stateOfDispute(one) === 'lost');
  return {
    state,
    lostAmount: lost.reduce((sum, { amount, currency }) => sum + fromStripe(amount, currency).amount, 0),
  };
}

/** Any other status, such as an appeal or one that Stripe adds later, counts as undecided. */
function stateOfDispute(dispute: Stripe.Dispute): DisputeState {
  const { status, is_charge_refundable: isRefundable, balance_transactions: transactions } = dispute;
  if (status === 'lost') return 'lost';
  if (status === 'won' || status === 'warning_closed') return 'won';
  // A chargeback is prevented either by blocking it or by paying the buyer back.
  if (status === 'prevented') return transactions.reduce((sum, { amount }) => sum + amount, 0) < 0 ? 'lost' : 'won';
  return isRefundable ? 'inquiry' : 'open';
}
