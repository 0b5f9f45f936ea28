import { Database, Jobs, LeasedRows, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { columnsOf } from '../../common/columns-of.js';
import { liveSql } from '../../purchase/money/payment-states.js';
import { paymentColumns, type OrderRef, type PaymentRow } from './payment.store.js';

export const closeReplacedJob = 'close-replaced-payments';

/**
 * Payments that another payment of the same order has replaced: the buyer chose another provider, or the other payment
 * has paid. In our records they are closed at once. A row of this table stays until their provider has closed them too.
 */
@Injectable()
export class ReplacedPaymentStore {
  readonly waiting = new LeasedRows<PaymentRow & { attempts: number }>(this.database, {
    name: 'replaced-payment',
    table: 'replaced_payment',
    keepsFinished: false,
    key: { paymentId: 'payment_id' },
    columns: paymentColumns,
    joins: 'JOIN payment p USING (payment_id)',
    batchMax: 32,
    backOff: { firstSeconds: 1, maxSeconds: 60 },
    failure: 'a replaced payment could not be closed',
    gauges: {
      waiting: [
        'floodgate_replaced_payments_waiting',
        'Payments that another one has replaced, and that their provider has not closed.',
      ],
      oldestSeconds: ['floodgate_replaced_payment_oldest_seconds', 'Age of the oldest of these payments.'],
    },
  });

  constructor(
    private readonly database: Database,
    private readonly jobs: Jobs,
  ) {}

  /**
   * Closes the live payments of these orders, and wakes the job that closes them at their providers. Call it under the
   * lane's lock, which prevents a deadlock: webhooks lock payments before their orders.
   */
  async replaceLive(tx: Transaction, orders: readonly OrderRef[]): Promise<void> {
    if (orders.length === 0) return;
    const replaced = await tx.query({
      name: 'replaced-payment-insert',
      text: `WITH ended AS (
          UPDATE payment p SET state = 'CLOSED', updated_at = clock_timestamp()
          FROM unnest($1::text[], $2::text[]) AS w (sale_id, rid) WHERE p.sale_id = w.sale_id AND p.rid = w.rid
            AND ${liveSql} RETURNING p.payment_id)
        INSERT INTO replaced_payment (payment_id) SELECT payment_id FROM ended RETURNING payment_id`,
      values: columnsOf(orders, 'saleId', 'rid'),
    });
    if (replaced.length > 0) tx.afterCommit(() => this.jobs.wake(closeReplacedJob));
  }

  /** Call it when the provider has closed the payment, or when its captured money was handled. */
  async done(paymentId: string): Promise<void> {
    await this.database.query({
      name: 'replaced-payment-done',
      text: 'DELETE FROM replaced_payment WHERE payment_id = $1',
      values: [paymentId],
    });
  }
}
