import { Injectable } from '@nestjs/common';
import { changeRedisAllotments } from '../../stock/ledger/redis-allotments.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import { plus } from '../order/refunded-units.js';
import type { Purchase, PurchaseWork } from './purchase.js';

/**
 * Informs Redis about closed orders that do not return all of their units now, because some are written off, or a refund by
 * item has freed them before. The ledger has the entries of these units already.
 */
@Injectable()
export class WriteOff {
  constructor(private readonly announcer: OrderAnnouncer) {}

  /**
   * Sends the smaller allotment and the closed orders to Redis in one message. With two messages, the missing units
   * could be sold in between.
   */
  async announce(work: PurchaseWork, purchases: readonly Purchase[]): Promise<void> {
    for (const ofLane of Map.groupBy(purchases, ({ order }) => order.lane).values()) {
      const orders = ofLane.map(({ order }) => order);
      const missing = orders.flatMap((order) => order.missing ?? []);
      const freedBefore = orders.flatMap((order) => order.refundedUnits?.freed ?? []);
      const allotments = await changeRedisAllotments(work.tx, orders[0]!, 'reduce', plus(missing, freedBefore));
      if (work.together && work.allotments) {
        work.together.push(...orders);
        work.allotments.push(...allotments);
      } else {
        await this.announcer.sync(work.tx, orders, allotments);
      }
    }
  }
}
