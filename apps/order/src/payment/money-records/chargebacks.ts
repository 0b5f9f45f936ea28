import { keptOf, storedRefundReasons } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { readPaymentMoney } from '../../purchase/money/paying-payment.js';
import { moneySql } from '../../purchase/money/payment-money.js';
import { RefundStore, spread } from './refund.store.js';
import { reviewAgain } from './review-again.js';

/** A provider's totals for one payment, in minor units. `chargedBack` is part of `returned`. */
export interface ReturnedTotals {
  returned: number;
  chargedBack: number;
}

interface Row {
  number: number;
  amount: number;
}

/**
 * Books the money that buyers' banks take back in lost disputes, and their reversals. A chargeback is a finished row of `refund`, so every
 * sum follows it. Call each method under the lane's lock.
 */
@Injectable()
export class Chargebacks {
  constructor(private readonly refunds: RefundStore) {}

  /**
   * Books what is new in these totals, and returns that row. Waiting refunds shrink by as much as the payment can no longer cover, because
   * the buyer already has that money. The row's `replaces` remembers it for a reversal.
   */
  async book(tx: Transaction, paymentId: string, totals: ReturnedTotals): Promise<(Row & { rid: string }) | undefined> {
    if (totals.chargedBack === 0) return undefined;
    const { taken, returned, waiting, byStaff, chargedBack } = await readPaymentMoney(tx, paymentId);
    // The second limit matters if an earlier release has booked this chargeback as a refund.
    const amount = Math.min(totals.chargedBack - chargedBack, totals.returned - (returned - byStaff));
    if (amount <= 0) return undefined;
    const unclaimed = Math.max(0, taken - returned - waiting);
    const replaces = Math.min(waiting, Math.max(0, amount - unclaimed));
    const endsOrder = totals.returned >= taken && amount >= unclaimed;
    const [row] = await tx.query<Row & { rid: string }>(
      `INSERT INTO refund (payment_id, number, sale_id, rid, amount, currency, reason, state, is_part, is_chargeback, replaces)
       SELECT p.payment_id, m.next, p.sale_id, p.rid, $2, p.currency, $3, 'DONE', $4, true, $5 FROM payment p JOIN ${moneySql}
       WHERE p.payment_id = $1 RETURNING number, rid, amount::float8 AS amount`,
      [paymentId, amount, storedRefundReasons.chargeback, !endsOrder, replaces],
    );
    await this.refunds.shrinkWaiting(tx, paymentId, replaces);
    return row;
  }

  /**
   * Earlier releases book a chargeback as a refund made at the provider. This marks such rows, as far as the provider has no refund for them.
   * @param refunded the provider's real refunds, read after `readAt`
   */
  async adopt(tx: Transaction, paymentId: string, refunded: number, readAt: string): Promise<void> {
    const rows = await tx.query<Row & { reason: string }>(
      `SELECT number, amount::float8 AS amount, reason FROM refund
       WHERE payment_id = $1 AND state = 'DONE' AND settled_by IS NULL AND NOT is_chargeback AND updated_at < $2::timestamptz
       ORDER BY amount DESC, number DESC`,
      [paymentId, readAt],
    );
    let unexplained = rows.reduce((sum, { amount }) => sum + amount, 0) - refunded;
    for (const { number, amount, reason } of rows) {
      if (reason !== storedRefundReasons['refunded-at-provider'] || amount > unexplained) continue;
      unexplained -= amount;
      await tx.query('UPDATE refund SET is_chargeback = true, reason = $3 WHERE payment_id = $1 AND number = $2', [
        paymentId,
        number,
        storedRefundReasons.chargeback,
      ]);
    }
  }

  /**
   * Reverses the chargebacks beyond `lostAmount`, and returns whether there were any. The order stays as it is, because its units may have
   * been sold again. Refunds that the chargebacks had replaced are requested again.
   * @param lostAmount what the provider, after `readAt`, still counted as lost
   */
  async reverse(tx: Transaction, paymentId: string, lostAmount: number, readAt: string): Promise<boolean> {
    const rows = await tx.query<Row & { replaces: number }>(
      `SELECT number, amount::float8 AS amount, replaces::float8 AS replaces FROM refund
       WHERE payment_id = $1 AND is_chargeback AND amount > 0 AND created_at < $2::timestamptz ORDER BY number DESC`,
      [paymentId, readAt],
    );
    const excess = rows.reduce((sum, { amount }) => sum + amount, 0) - lostAmount;
    if (excess <= 0) return false;
    let owed = 0;
    for (const { row, share } of spread(excess, rows)) {
      const owedAgain = Math.min(share, row.replaces);
      owed += owedAgain;
      await tx.query(
        `UPDATE refund SET amount = amount - $3, reinstated = reinstated + $3, replaces = replaces - $4, updated_at = clock_timestamp()
         WHERE payment_id = $1 AND number = $2`,
        [paymentId, row.number, share, owedAgain],
      );
    }
    await tx.query(
      `UPDATE payment SET state = 'CAPTURED', updated_at = clock_timestamp() WHERE payment_id = (
         SELECT p.payment_id FROM payment p JOIN ${moneySql} WHERE p.payment_id = $1 AND p.state = 'REFUNDED' AND m.returned < m.taken)`,
      [paymentId],
    );
    await this.refundAgain(tx, paymentId, owed);
    await reviewAgain(tx, paymentId);
    return true;
  }

  /** Money that pays no order, or an order that was cancelled with its sale, is owed in full, whatever was waiting at the time. */
  private async refundAgain(tx: Transaction, paymentId: string, owed: number): Promise<void> {
    const reason = storedRefundReasons['chargeback-reversed'];
    const owedInFull = await tx.query(
      `SELECT FROM payment p JOIN orders o USING (sale_id, rid) WHERE p.payment_id = $1 AND (NOT p.pays OR o.cause = 'sale-withdrawn')`,
      [paymentId],
    );
    if (owedInFull.length > 0) return void (await this.refunds.request(tx, [paymentId], reason));
    const amount = Math.min(owed, keptOf(await readPaymentMoney(tx, paymentId)));
    if (amount > 0) await this.refunds.requestPart(tx, paymentId, { amount, items: null, isLast: false }, reason);
  }
}
