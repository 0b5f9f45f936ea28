import type { ItemQuantity } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { InventoryStore } from '../../stock/inventory/inventory.store.js';
import type { SkuUnits } from '../../stock/warehouse/warehouse.js';
import type { OrderRow } from '../order/order-row.js';
import type { Failure } from '../saga/saga.js';
import { CheckCodes } from './check-codes.js';
import type { Closing, Purchase, PurchaseWork } from './purchase.js';

const outOfInventory: Closing = { reason: 'out-of-inventory' };
export const productPulled = { reason: 'out-of-inventory', cause: 'product-pulled' } as const satisfies Closing;

export const hasPulledItem = ({ stock }: PurchaseWork, { lane, items }: Purchase['order']): boolean =>
  items.some(({ itemId }) => stock.get(lane, itemId).isPulled);

/**
 * The saga's step `check inventory`. It refuses orders for which the merchant's real stock has too few units, and
 * vouchers that have no code. A running sale has set its units aside, so its stock is only checked if an operator has
 * counted fewer units than sales have set aside. Orders after the end of their sale always need the check.
 * A pulled item has no units that may be sold. Every order passes this step, and queues and raffles ask `existing` first.
 * There is nothing to undo: the real stock is
 * calculated from what `hold stock` writes.
 */
@Injectable()
export class CheckInventory {
  constructor(
    private readonly inventory: InventoryStore,
    private readonly codes: CheckCodes,
  ) {}

  /** Returns the purchases of pulled items, and those for which there are too few units or codes. */
  async check(work: PurchaseWork, purchases: readonly Purchase[]): Promise<Failure<Purchase, Closing>[]> {
    const { pulled = [], onSale = [] } = Object.groupBy(purchases, ({ order }) =>
      hasPulledItem(work, order) ? 'pulled' : 'onSale',
    );
    const unverified = onSale.filter(({ origin }) => origin.kind !== 'remainder');
    const needs = unverified.map(({ order }) => doubtfulUnits(work, order));
    const short = needs.some((need) => need.size > 0) ? await this.inventory.lacking(work.tx, work.sale, needs) : null;
    const withoutUnits = unverified.filter((_, index) => short?.has(index));
    const withoutCodes = await this.codes.lacking(
      work,
      unverified.filter((_, index) => !short?.has(index)),
    );
    return [
      ...pulled.map((subject) => ({ subject, reason: productPulled })),
      ...[...withoutUnits, ...withoutCodes].map((subject) => ({ subject, reason: outOfInventory })),
    ];
  }

  /** Which of these free units the merchant really has and may sell, with a code for each voucher, by item. All items are of one lane. */
  async existing(work: PurchaseWork, lane: number, free: ReadonlyMap<string, number>): Promise<Map<string, number>> {
    const skuOf = (itemId: string) => work.stock.get(lane, itemId);
    const units = new Map([...free].filter(([itemId]) => !skuOf(itemId).isPulled));
    const skuIds = [...units.keys()].map(skuOf).filter((item) => item.scarce || work.sale.stockFreed);
    if (skuIds.length === 0) return this.codes.withCodes(work, lane, units);
    const spare = await this.inventory.spare(work.tx, work.sale, [...new Set(skuIds.map(({ skuId }) => skuId))]);
    const existing = new Map<string, number>();
    for (const [itemId, quantity] of units) {
      const { skuId } = skuOf(itemId);
      const left = spare.get(skuId) ?? Infinity;
      const found = Math.min(quantity, left);
      if (found > 0) existing.set(itemId, found);
      spare.set(skuId, left - Math.max(0, found));
    }
    return this.codes.withCodes(work, lane, existing);
  }

  /** Call it before held units of one lane are written off, because staff did not find them on the shelf. */
  async foundMissing({ tx, sale, stock }: PurchaseWork, lane: number, items: readonly ItemQuantity[]): Promise<void> {
    const bySku = Map.groupBy(items, ({ itemId }) => stock.get(lane, itemId).skuId);
    const units = [...bySku].map(
      ([skuId, all]) => [skuId, all.reduce((sum, { quantity }) => sum + quantity, 0)] as const,
    );
    await this.inventory.explainShortage(tx, sale.merchantId, new Map(units));
  }

  /** Frees the units of closed orders for other sales, if this sale is over. */
  async returned(work: PurchaseWork, purchases: readonly Purchase[]): Promise<void> {
    if (!work.sale.stockFreed || purchases.length === 0) return;
    const skuIds = purchases.flatMap(({ order }) =>
      order.items.map(({ itemId }) => work.stock.get(order.lane, itemId).skuId),
    );
    await this.inventory.balance(work.tx, work.sale.merchantId, [...new Set(skuIds)]);
  }
}

/**
 * The units that the order needs, by SKU; only of SKUs whose real stock may be too small. Several items may have the
 * same SKU.
 */
function doubtfulUnits({ sale, stock }: PurchaseWork, order: OrderRow): SkuUnits {
  const needs = new Map<string, number>();
  for (const { itemId, quantity } of order.items) {
    const { skuId, scarce } = stock.get(order.lane, itemId);
    if (scarce || sale.stockFreed) needs.set(skuId, (needs.get(skuId) ?? 0) + quantity);
  }
  return needs;
}
