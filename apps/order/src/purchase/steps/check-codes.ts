import { Injectable } from '@nestjs/common';
import QuickLRU from 'quick-lru';
import { MissingCodesStore } from '../../stock/codes/pool/missing-codes.store.js';
import type { Purchase, PurchaseWork } from './purchase.js';

/** Counting an item's codes reads all the free ones, which is too slow to repeat for every batch of a rush. */
const recountMs = 10_000;
/** Only bounds memory. */
const itemsKeptMax = 10_000;

/**
 * Keeps vouchers that have no code from being ordered. A sale is armed with a code for every unit, and keeps them while
 * it is open, so its orders rarely need a count. Codes can be short after the close, after a restore has quarantined
 * them, and in sales that were armed without enough.
 */
@Injectable()
export class CheckCodes {
  /** When each item was last seen with a code for every unit. */
  private readonly coveredAtMs = new QuickLRU<string, number>({ maxSize: itemsKeptMax });

  constructor(private readonly codes: MissingCodesStore) {}

  /** Returns the purchases for which no codes are left. All of them hold their units already. */
  async lacking(work: PurchaseWork, purchases: readonly Purchase[]): Promise<Purchase[]> {
    const held = new Map<string, number>();
    for (const { order } of purchases)
      for (const { itemId, quantity } of order.items)
        if (work.stock.get(order.lane, itemId).kind === 'voucher') held.set(itemId, (held.get(itemId) ?? 0) + quantity);
    if (held.size === 0) return [];
    const left = new Map<string, number>();
    for (const [itemId, quantity] of held) left.set(itemId, (await this.spare(work, itemId)) + quantity);
    return purchases.filter(({ order }) => {
      const vouchers = order.items.filter(({ itemId }) => left.has(itemId));
      if (vouchers.some(({ itemId, quantity }) => left.get(itemId)! < quantity)) return true;
      for (const { itemId, quantity } of vouchers) left.set(itemId, left.get(itemId)! - quantity);
      return false;
    });
  }

  /** Which of these free units of one lane can be sold, by item. Items with none are left out. */
  async withCodes(work: PurchaseWork, lane: number, units: ReadonlyMap<string, number>): Promise<Map<string, number>> {
    const sellable = new Map(units);
    for (const [itemId, quantity] of units) {
      if (quantity <= 0 || work.stock.get(lane, itemId).kind !== 'voucher') continue;
      const spare = await this.spare(work, itemId);
      if (spare > 0) sellable.set(itemId, Math.min(quantity, spare));
      else sellable.delete(itemId);
    }
    return sellable;
  }

  /** The codes that no order needs. Infinity if every unit has one, because the stock is then the only limit. */
  private async spare(work: PurchaseWork, itemId: string): Promise<number> {
    return (await this.isCovered(work, itemId)) ? Infinity : this.codes.unpromised(work.tx, work.sale.saleId, itemId);
  }

  private async isCovered({ tx, sale, nowMs }: PurchaseWork, itemId: string): Promise<boolean> {
    if (sale.stockFreed || sale.state === 'ENDED' || nowMs >= sale.closesAtMs) return false;
    if (nowMs - (this.coveredAtMs.get(itemId) ?? 0) < recountMs) return true;
    if ((await this.codes.countShortage(tx, sale.saleId, itemId)) > 0) return false;
    this.coveredAtMs.set(itemId, nowMs);
    return true;
  }
}
