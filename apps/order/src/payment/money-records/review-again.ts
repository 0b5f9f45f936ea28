import { stateIs, type Transaction } from '@floodgate/platform';

/**
 * Call this when the money of a payment changes in a way that doesn't close its order. If the order is in REFUNDING, the refund worker then
 * checks again whether more must be refunded, or whether everything is back.
 */
export async function reviewAgain(tx: Transaction, paymentId: string): Promise<void> {
  await tx.query({
    name: 'refunding-review-again',
    text: `UPDATE orders SET next_attempt_at = clock_timestamp()
      WHERE (sale_id, rid) = (SELECT sale_id, rid FROM payment WHERE payment_id = $1) AND ${stateIs('state', 'REFUNDING')}`,
    values: [paymentId],
  });
}
