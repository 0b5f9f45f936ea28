import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { columnsOf } from '../../common/columns-of.js';
import { liveSql } from '../money/payment-states.js';
import type { OrderRow } from '../order/order-row.js';

/** The saga's step `await payment`. The payment module ends the waiting, by a call of the purchase service. */
@Injectable()
export class AwaitPayment {
  /**
   * Closes the live payments of orders that end, in the transaction that closes the orders. Their providers closed them
   * before, while the orders were CLOSING, because no transaction may wait for a provider.
   */
  async closeLive(tx: Transaction, orders: readonly OrderRow[]): Promise<void> {
    if (orders.length === 0) return;
    await tx.query({
      name: 'payment-close-live',
      text: `UPDATE payment p SET state = 'CLOSED', updated_at = clock_timestamp()
        FROM unnest($1::text[], $2::text[]) AS w (sale_id, rid) WHERE p.sale_id = w.sale_id AND p.rid = w.rid AND ${liveSql}`,
      values: columnsOf(orders, 'saleId', 'rid'),
    });
  }
}
