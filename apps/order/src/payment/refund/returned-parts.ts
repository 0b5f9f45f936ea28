import type { ItemQuantity } from '@floodgate/contracts';
import { texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { VoucherItems } from '../../codes/voucher-items.js';
import type { Purchase, PurchaseWork } from '../../purchase/place-order/purchase.js';

interface OrderUnits {
  rid: string;
  missing: readonly ItemQuantity[];
}

/** What the partial refunds of an order mean for its end. */
@Injectable()
export class ReturnedParts {
  constructor(private readonly vouchers: VoucherItems) {}

  /**
   * Staff have decided already what happens to the units for which they returned money: if a unit came back, they have added it to
   * the stock. So the end of the order must not free it a second time. Vouchers come back with their codes instead.
   * @param lost units of these orders that cannot be sold again for another reason
   * @returns all units of these orders that must not be sold again
   */
  async notFreed(
    work: PurchaseWork,
    refunded: readonly Purchase[],
    lost: readonly OrderUnits[],
  ): Promise<readonly OrderUnits[]> {
    if (refunded.length === 0) return lost;
    const { tx, sale } = work;
    const refunds = await tx.query<{ rid: string; items: ItemQuantity[] | null }>({
      name: 'refund-parts-of-orders',
      text: `SELECT p.rid, r.items FROM unnest($2::text[]) AS w (rid)
        JOIN LATERAL (SELECT payment_id, rid FROM payment WHERE sale_id = $1 AND rid = w.rid AND pays OFFSET 0) AS p ON true
        JOIN LATERAL (SELECT * FROM refund WHERE payment_id = p.payment_id AND items IS NOT NULL OFFSET 0) AS r ON true`,
      values: [sale.saleId, texts(refunded.map(({ order }) => order.rid))],
    });
    if (refunds.length === 0) return lost;
    const byOrder = Map.groupBy(refunds, ({ rid }) => rid);
    const vouchers = await this.vouchers.ofSale(sale.saleId, tx);
    const decided = refunded.flatMap(({ order: { rid, missing, reason } }): OrderUnits[] => {
      const items = (byOrder.get(rid) ?? []).flatMap((refund) => refund.items ?? []);
      const goods = items.filter(({ itemId }) => !vouchers.has(itemId));
      return missing === null && reason !== 'out-of-inventory' && goods.length > 0 ? [{ rid, missing: goods }] : [];
    });
    return [...Map.groupBy([...lost, ...decided], ({ rid }) => rid)].map(([rid, all]) => ({
      rid,
      missing: summed(all.flatMap(({ missing }) => missing)),
    }));
  }
}

const summed = (items: readonly ItemQuantity[]): ItemQuantity[] =>
  [...Map.groupBy(items, ({ itemId }) => itemId)].map(([itemId, all]) => ({
    itemId,
    quantity: all.reduce((sum, { quantity }) => sum + quantity, 0),
  }));
