import { createLogger, Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { PurchaseService } from '../../purchase/place-order/purchase.service.js';
import { RefundStore } from '../money-records/refund.store.js';

const ordersMax = 100;

/**
 * Closes orders in REFUNDING for which no webhook will come: their payment was refunded at the provider before, or they cost
 * nothing.
 */
@Injectable()
export class RefundedOrdersCloser {
  private readonly log = createLogger('refund');

  constructor(
    private readonly database: Database,
    private readonly refunds: RefundStore,
    private readonly purchaseService: PurchaseService,
  ) {}

  /** Closes each order in its own transaction, so that an order that cannot be closed does not block the others. */
  async close(): Promise<void> {
    for (const { saleId, rid, reason } of await this.refunds.ordersPaidBack(ordersMax)) {
      try {
        await this.database.transaction((tx) => this.purchaseService.closeOrders(tx, saleId, [rid], reason));
      } catch (error) {
        this.log.error({ rid, err: error }, 'a refunded order could not be closed, it will be tried again');
      }
    }
  }
}
