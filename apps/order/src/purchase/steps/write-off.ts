import type { Allotment, ItemQuantity } from '@floodgate/contracts';
import { numbers, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OrderAnnouncer } from '../order/order.announcer.js';
import type { Purchase, PurchaseWork } from './purchase.js';

/**
 * Informs Redis about refunded orders whose units do not exist. The ledger has the BURN entries of these units already.
 */
@Injectable()
export class WriteOff {
  constructor(private readonly announcer: OrderAnnouncer) {}

  /**
   * Sends the smaller allotment and the closed orders to Redis in one message. With two messages, the missing units
   * could be sold in between.
   */
  async announce(work: PurchaseWork, purchases: readonly Purchase[]): Promise<void> {
    for (const [lane, ofLane] of Map.groupBy(purchases, ({ order }) => order.lane)) {
      const orders = ofLane.map(({ order }) => order);
      const missing = orders.flatMap((order) => order.missing ?? []);
      const allotments = await this.reduceAllotments(work, lane, missing);
      if (work.together && work.allotments) {
        work.together.push(...orders);
        work.allotments.push(...allotments);
      } else {
        await this.announcer.sync(work.tx, orders, allotments);
      }
    }
  }

  private async reduceAllotments(
    { tx, sale }: PurchaseWork,
    lane: number,
    missing: readonly ItemQuantity[],
  ): Promise<Allotment[]> {
    const units = new Map<string, number>();
    for (const { itemId, quantity } of missing) units.set(itemId, (units.get(itemId) ?? 0) + quantity);
    if (units.size === 0) return [];
    return tx.query<Allotment>(
      `UPDATE lane_item s SET written_off = s.written_off + n.units, allotment_version = s.allotment_version + 1
       FROM unnest($3::text[], $4::int[]) AS n (item_id, units) WHERE s.sale_id = $1 AND s.lane = $2 AND s.item_id = n.item_id
       RETURNING s.item_id AS "itemId", s.allotment_version AS version, s.allotment - s.written_off AS allotment`,
      [sale.saleId, lane, texts([...units.keys()]), numbers([...units.values()])],
    );
  }
}
