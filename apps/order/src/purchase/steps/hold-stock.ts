import type { ReleaseReason } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import type { LedgerEntry } from '../../stock/ledger/ledger-entries.js';
import { freeUnits } from '../../stock/ledger/lane-stock.js';
import { LedgerStore } from '../../stock/ledger/ledger.store.js';
import { keptUnits, noRefundedUnits, quantityOf } from '../order/refunded-units.js';
import type { Failure } from '../saga/saga.js';
import { AccountUsageStore, type AccountItems } from './account-usage.store.js';
import { PurchaseLimits, type Limits } from './purchase-limits.js';
import {
  missingUnits,
  ordersOf,
  rejected,
  type Closing,
  type Purchase,
  type PurchaseWork,
  type SagaWork,
} from './purchase.js';
import { syncWriteOffs } from './write-off.js';

const withdrawn: Closing = { reason: 'sale-withdrawn' };

/**
 * The saga's step `hold stock` decides which purchases get units of the sale. This class also writes the ledger entries
 * when units are held, sold or given back.
 */
@Injectable()
export class HoldStock {
  constructor(
    private readonly ledger: LedgerStore,
    private readonly usage: AccountUsageStore,
  ) {}

  /**
   * Holds units for purchases of one lane, and returns the purchases that get none. Redis has reserved these units
   * already; this checks in Postgres that they are really free. Only Redis enforces the limit of unpaid reservations, so
   * that no 202 is taken back for it.
   */
  async hold(work: PurchaseWork, purchases: readonly Purchase[]): Promise<Failure<Purchase, Closing>[]> {
    if (purchases.length === 0) return [];
    if (work.sale.state === 'WITHDRAWN') return purchases.map((subject) => ({ subject, reason: withdrawn }));
    const { lane } = purchases[0]!.order;
    const limits = limitsOf(work, lane);
    const orders = ordersOf(purchases);
    const used = await this.usage.read(work.tx, work.sale.saleId, limits, orders);
    const granted = decideHolds(orders, { free: (itemId) => freeUnits(work.stock.get(lane, itemId)), limits, used });
    const winners = purchases.filter((_, index) => granted[index]);
    await this.record(work, winners, (entry) => [{ ...entry, entry: 'HOLD' }]);
    await this.usage.move(work.tx, work.sale.saleId, limits, ordersOf(winners), 1);
    for (const purchase of winners) purchase.holdsStock = 'held';
    return purchases.flatMap((subject, index) => (granted[index] ? [] : [{ subject, reason: rejected }]));
  }

  async sell(work: PurchaseWork, purchases: readonly Purchase[]): Promise<void> {
    await this.record(work, purchases, (entry) => [{ ...entry, entry: 'SELL' }]);
    for (const purchase of purchases) purchase.holdsStock = 'sold';
  }

  /**
   * Gives back the units that the purchases hold, or that they had bought before a refund. Units that were sold but do
   * not exist are written off (BURN), because otherwise they would be sold and refunded again. None of the units counts
   * for the buyer's limits any more, because the buyer has none of them. Units that were refunded by item have their entries
   * already.
   */
  async release(work: SagaWork, purchases: readonly Purchase[], { reason }: Closing): Promise<void> {
    const holding = purchases.filter((purchase) => purchase.holdsStock !== 'no');
    await this.record(work, holding, (entry, purchase) => {
      const missing = quantityOf(missingUnits(purchase, reason), entry.itemId);
      const { freed, writtenOff } = purchase.order.refundedUnits ?? noRefundedUnits;
      const toBurn = missing - quantityOf(writtenOff, entry.itemId);
      const toRelease = entry.quantity - missing - quantityOf(freed, entry.itemId);
      const soldBefore = purchase.holdsStock === 'sold';
      return [
        { ...entry, entry: 'BURN' as const, quantity: toBurn, soldBefore },
        { ...entry, entry: 'RELEASE' as const, quantity: toRelease, soldBefore },
      ].filter(({ quantity }) => quantity > 0);
    });
    const counted = holding.filter((purchase) => !isWrittenOffWhole(purchase, reason)).map(({ order }) => order);
    for (const [lane, ofLane] of Map.groupBy(counted, (order) => order.lane)) {
      const kept = ofLane.map((order) => ({ accountId: order.accountId, items: keptUnits(order) }));
      await this.usage.move(work.tx, work.sale.saleId, limitsOf(work, lane), kept, -1);
    }
    const incomplete = holding.filter(({ order }) => order.missing !== null);
    await syncWriteOffs(work, ordersOf(incomplete));
    for (const purchase of holding) purchase.holdsStock = 'no';
  }

  private async record(
    work: PurchaseWork,
    purchases: readonly Purchase[],
    entriesOf: (entry: Omit<LedgerEntry, 'entry'>, purchase: Purchase) => LedgerEntry[],
  ): Promise<void> {
    const entries = purchases.flatMap((purchase) =>
      purchase.order.items.flatMap((item) =>
        entriesOf(
          { lane: purchase.order.lane, operationId: purchase.order.rid, itemId: item.itemId, quantity: item.quantity },
          purchase,
        ),
      ),
    );
    await this.ledger.record(work.tx, work.stock, entries, work.nowMs);
  }
}

/**
 * Whether an earlier release began to refund this order. All of its units still count for the buyer's limits, as in
 * Redis.
 */
const isWrittenOffWhole = ({ order, holdsStock }: Purchase, reason: ReleaseReason): boolean =>
  holdsStock === 'sold' && reason === 'out-of-inventory' && order.missing === null;

/** The limits per account in a lane. */
export const limitsOf = ({ sale, stock }: PurchaseWork, lane: number): Limits => ({
  personRule: sale.personRule,
  perSale: sale.perAccount,
  ofItem: (itemId) => stock.find(lane, itemId),
});

/** The free units, the limits and the units of accounts before the first attempt is decided. */
export interface Available {
  /** Free units of an item; throws for an item that the sale does not have. */
  free: (itemId: string) => number;
  limits: Limits;
  /** Units that the account holds or has paid, by the counter of a limit. */
  used: (accountId: string, counter: string) => number;
}

/**
 * Decides the attempts in their order: true for an attempt that gets all of its items, false for one that gets nothing.
 * A refused attempt takes no units, so a smaller attempt after it may still get some.
 */
export function decideHolds(attempts: readonly AccountItems[], { free, limits, used }: Available): boolean[] {
  const taken = new Map<string, number>();
  const purchaseLimits = new PurchaseLimits(limits, { ofPerson: used });
  return attempts.map((attempt) => {
    const { items } = attempt;
    // Looks at every item, also after one that does not fit, so that an unknown item always throws.
    const fits = items.map(({ itemId, quantity }) => free(itemId) - (taken.get(itemId) ?? 0) >= quantity);
    if (!fits.every(Boolean)) return false;
    if (purchaseLimits.take(attempt)) return false;
    for (const { itemId, quantity } of items) taken.set(itemId, (taken.get(itemId) ?? 0) + quantity);
    return true;
  });
}
