import type { AuditView } from '@floodgate/contracts';
import type { StatementPayment } from '../../payment/provider/provider-statement.js';
import type { PostgresRecords } from './postgres-records.store.js';

/** What a comparison of our payments with the providers' statement has found. */
export interface StatementComparison {
  errors: { rid: string; text: string }[];
  /** Payments that a provider has captured, and whose webhook we still expect. */
  lateWebhooks: number;
}

/** Compares money: each paid order needs its payment, and each captured payment needs an order. */
export function compareStatement(
  postgres: PostgresRecords,
  statement: readonly StatementPayment[],
): StatementComparison {
  const errors: StatementComparison['errors'] = [];
  const report = (rid: string, error: string) => errors.push({ rid, text: `${rid}: ${error}` });
  const byId = new Map(statement.map((payment) => [payment.paymentId, payment]));
  const standing = new Set<string>();
  for (const order of postgres.paid) {
    const payment = order.paymentId === null ? undefined : byId.get(order.paymentId);
    if (order.paymentId !== null) standing.add(order.paymentId);
    if (!payment) report(order.rid, `paid, and the provider's book does not have its payment`);
    else if (payment.captured !== order.amount || payment.orderId !== order.openedFor)
      report(order.rid, `paid ${order.amount}, the provider captured ${payment.captured}`);
    // During a refund, only one of the two sides may show it yet.
    else if (
      order.state !== 'REFUNDING' &&
      (payment.refunded < order.returned || payment.refunded > order.returned + order.owed)
    )
      report(order.rid, `paid, and ${order.returned} refunded, the provider has refunded ${payment.refunded}`);
  }
  let lateWebhooks = 0;
  for (const { paymentId, orderId, captured, refunded } of statement) {
    const accountedFor = refunded + (postgres.explained.get(paymentId) ?? 0);
    // Payments that are being refunded or reacquire units count as settling.
    if (standing.has(paymentId) || postgres.underWay.has(paymentId) || captured <= accountedFor) continue;
    if (postgres.polled.has(paymentId)) lateWebhooks++;
    else report(orderId, `the provider captured ${captured} and refunded ${refunded}, no order stands for it`);
  }
  return { errors, lateWebhooks };
}

export const countPayments = (statement: readonly StatementPayment[]): AuditView['payments'] => ({
  captured: statement.filter(({ captured }) => captured > 0).length,
  refunded: statement.filter(({ captured, refunded }) => captured > 0 && refunded === captured).length,
  partlyRefunded: statement.filter(({ captured, refunded }) => refunded > 0 && refunded < captured).length,
});
