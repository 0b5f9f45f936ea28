import { createLogger, Database, isolateFailures } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { PurchaseService } from '../../purchase/place-order/purchase.service.js';
import { RefundingOrderStore, type RefundingOrder } from './refunding-order.store.js';

/** The most orders in one transaction, because it locks their lanes. */
const ordersMax = 500;
const retrySeconds = 1;
/** Only a safety net: a change of an order's money makes the order due at once. */
const reviewAgainSeconds = 600;

/**
 * Requests the refunds of orders in REFUNDING, so code that moves an order there need not. Closes those for which no webhook will come,
 * because their money is already back or they cost nothing. Every step is idempotent, so two instances may review the same order.
 */
@Injectable()
export class RefundingOrders {
  private readonly log = createLogger('refund');

  constructor(
    private readonly database: Database,
    private readonly orders: RefundingOrderStore,
    private readonly purchaseService: PurchaseService,
  ) {}

  /** Reviews one page of the due orders. True: the next page can follow at once. */
  async review(): Promise<boolean> {
    const due = await this.orders.due(ordersMax);
    if (due.length === 0) return false;
    const paidBack = await this.orders.paidBack(due);
    const owed = due.filter((order) => !paidBack.includes(order));
    await this.orders.requestRefunds(owed);
    const reviewed = await this.orders.putOff(owed, reviewAgainSeconds);
    const failed = await this.close(paidBack);
    await this.orders.putOff(failed, retrySeconds);
    return due.length === ordersMax && reviewed + paidBack.length > failed.length;
  }

  /** Returns the orders that could not be closed. They don't block the others. */
  private async close(orders: readonly RefundingOrder[]): Promise<RefundingOrder[]> {
    const failed: RefundingOrder[] = [];
    for (const [saleId, ofSale] of Map.groupBy(orders, (order) => order.saleId))
      await isolateFailures(
        ofSale,
        async (some) => {
          const rids = some.map(({ rid }) => rid);
          // Each order keeps its own reason.
          await this.database.transaction((tx) => this.purchaseService.closeOrders(tx, saleId, rids, some[0]!.reason));
        },
        (order, error) => {
          this.log.error(
            { rid: order.rid, err: error },
            'a refunded order could not be closed, it will be tried again',
          );
          failed.push(order);
        },
      );
    return failed;
  }
}
