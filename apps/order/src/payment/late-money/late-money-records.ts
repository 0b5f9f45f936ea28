import { storedRefundReasons } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { IdempotencyKeyStore } from '../../purchase/idempotency/idempotency-key.store.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { PaymentStore, type PaymentStanding } from '../money-records/payment.store.js';
import { ReacquisitionStore, type Reacquisition } from '../money-records/reacquisition.store.js';
import { ReplacedPaymentStore } from '../money-records/replaced-payment.store.js';
import { RequestRefund } from '../money-records/request-refund.js';
import { startResponse } from '../start/start-response.js';

/**
 * Records what happens to late money (money captured after its order was closed): it pays the new order, or it is
 * refunded.
 */
@Injectable()
export class LateMoneyRecords {
  constructor(
    private readonly rows: ReacquisitionStore,
    private readonly payments: PaymentStore,
    private readonly refunds: RequestRefund,
    private readonly replaced: ReplacedPaymentStore,
    private readonly keys: IdempotencyKeyStore,
  ) {}

  /**
   * Reads the states of the payment and its order. Null: the late money has been settled meanwhile. Call it under the
   * lane's lock.
   */
  async standing(tx: Transaction, late: Reacquisition): Promise<PaymentStanding | null> {
    if (!(await this.rows.isWaiting(tx, late.paymentId))) return null;
    return (await this.payments.standings(tx, [late.paymentId])).get(late.paymentId) ?? null;
  }

  /**
   * Pays the new order with the late money, and refunds what is more than its price. Returns false and writes nothing if
   * the money was refunded or is less than the price.
   */
  async takeOver(tx: Transaction, late: Reacquisition, order: OrderRow): Promise<boolean> {
    const payments = await this.payments.ofOrders(tx, [late]);
    if (!(await this.payments.takeOver(tx, late.paymentId, order))) return false;
    await this.refunds.requestSurplus(tx, order);
    // The response to the request that opened the payment was derived from the payment's row. That row names another
    // order from here on, so the response is stored for repeated requests.
    const payment = payments.find(({ paymentId }) => paymentId === late.paymentId);
    if (payment?.startKey) {
      const { accountId, rid: subject } = late;
      const scope = { accountId, route: 'start-payment', subject, key: payment.startKey } as const;
      await this.keys.bind(tx, scope, startResponse(payment));
    }
    // The buyer may have started another payment for the new order. Replace it.
    await this.replaced.replaceLive(tx, [order]);
    return this.rows.finish(tx, late.paymentId, null);
  }

  /** Requests a refund, except for a payment that the provider has already refunded by itself. */
  async giveBack(tx: Transaction, late: Reacquisition, standing: PaymentStanding, reason: string): Promise<'refunded'> {
    await this.rows.finish(tx, late.paymentId, reason);
    if (standing.state === 'CAPTURED')
      await this.refunds.request(tx, late.saleId, [late], storedRefundReasons['paid-late'] + reason);
    return 'refunded';
  }
}
