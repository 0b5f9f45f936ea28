import { BusyError, createLogger, Database, isolateFailures, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import { PurchaseService } from '../../purchase/place-order/purchase.service.js';
import type { Affected } from './affected-orders.js';
import { DeadLetterStore } from './dead-letter.store.js';

/** Orders in STUCK: they keep their units until an operator decides about their dead letter. */
@Injectable()
export class ParkedOrders {
  private readonly log = createLogger('parked-orders');

  constructor(
    private readonly database: Database,
    private readonly purchaseService: PurchaseService,
    private readonly letters: DeadLetterStore,
  ) {}

  /**
   * Creates a STUCK order for every reservation without one. Reservations that are too broken for that are only in the
   * letter. Throws only if a server is unavailable, or the lane is locked.
   */
  async park({ saleId, lane, reservations }: NonNullable<Affected['placing']>): Promise<void> {
    await isolateFailures(
      reservations,
      async (some) => void (await this.database.transaction((tx) => this.purchaseService.park(tx, saleId, lane, some))),
      ({ rid }, error) => {
        if (error instanceof BusyError) throw error;
        this.log.error({ rid, err: error }, 'an order could not be parked, it is only in its dead letter');
      },
    );
  }

  /** Closes those of the orders that are still parked. Orders that have left STUCK meanwhile are not changed. */
  async close(tx: Transaction, rids: readonly string[]): Promise<number> {
    const seen = await this.letters.parked(tx, rids);
    let closed = 0;
    for (const [saleId, group] of Map.groupBy(seen, (order) => order.saleId)) {
      await lockStock(tx, saleId, new Map(group.map((order) => [order.lane, []])));
      // Read again: an order can leave STUCK until its lane is locked.
      const parked = await this.letters.parked(tx, ridsOf(group));
      closed += (await this.purchaseService.closeOrders(tx, saleId, ridsOf(parked), 'order-rejected')).length;
    }
    return closed;
  }
}

const ridsOf = (orders: readonly { rid: string }[]): string[] => orders.map(({ rid }) => rid);
