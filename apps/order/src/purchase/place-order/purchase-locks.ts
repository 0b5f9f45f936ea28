import type { Reservation } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import { SaleMissingError, SaleStore } from '../../stock/sale/sale.store.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import type { OrderRow } from '../order/order-row.js';
import { OrderStore } from '../order/order.store.js';
import type { OrderState } from '../order/order-transitions.js';
import { immediateSync } from '../order/stock-sync.js';
import { agreementOf, type AgreedReservation } from '../steps/order-offer.js';
import { purchaseOf, type Purchase, type SagaWork } from '../steps/purchase.js';
import { winsOfGrants } from './queue-wins-sql.js';

type Goal = 'pay' | 'close';
/** An order that is not locked yet. */
export type OrderToLock = Pick<OrderRow, 'rid' | 'lane' | 'items'>;

interface LockedOrders {
  work: SagaWork;
  purchases: Purchase[];
}

/**
 * The states from which an order can be paid or closed. A REFUNDING order is closed once its payment has been refunded.
 */
const startStates: Record<Goal, readonly OrderState[]> = {
  pay: ['PENDING', 'CLOSING'],
  close: ['PENDING', 'CLOSING', 'STUCK', 'REFUNDING'],
};

/** Takes the locks that the saga runs under: first the lane, then its stock rows, then the orders. */
@Injectable()
export class PurchaseLocks {
  constructor(
    private readonly orders: OrderStore,
    private readonly sales: SaleStore,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /**
   * Locks the lane. Returns the orders that already exist, and the `fresh` reservations that have none. No other instance
   * can create their orders until the transaction ends.
   */
  async lockReservations(
    tx: Transaction,
    saleId: string,
    lane: number,
    reservations: readonly Reservation[],
  ): Promise<{ work: SagaWork; fresh: AgreedReservation[]; existing: OrderRow[] }> {
    const wanted = reservations.map(({ items }) => ({ lane, items }));
    const work = await this.lockLanes(tx, saleId, wanted);
    const byRid = new Map<string, AgreedReservation>(reservations.map((reservation) => [reservation.rid, reservation]));
    const rids = [...byRid.keys()];
    const { existing, replaced } =
      work.sale.latePayment === 'reacquire'
        ? await this.orders.readWithReplaced(tx, saleId, rids)
        : { existing: await this.orders.read(tx, saleId, rids), replaced: [] };
    for (const [rid, order] of replaced) byRid.set(rid, { ...byRid.get(rid)!, ...agreementOf(order) });
    for (const order of existing) byRid.delete(order.rid);
    if (work.sale.hasQueue)
      for (const [rid, win] of await winsOfGrants(tx, saleId, [...byRid.keys()]))
        byRid.set(rid, { ...byRid.get(rid)!, ...win });
    return { work, fresh: [...byRid.values()], existing };
  }

  /** Locks those of the orders that can be paid or closed. Returns null if there are none. */
  async lockOrders(tx: Transaction, saleId: string, rids: readonly string[], to: Goal): Promise<LockedOrders | null> {
    return this.lockCandidates(tx, saleId, await this.candidates(tx, saleId, rids, to), to);
  }

  async candidates(tx: Transaction, saleId: string, rids: readonly string[], to: Goal): Promise<OrderToLock[]> {
    return (await this.orders.read(tx, saleId, rids)).filter(({ state }) => startStates[to].includes(state));
  }

  async lockCandidates(
    tx: Transaction,
    saleId: string,
    candidates: readonly OrderToLock[],
    to: Goal,
  ): Promise<LockedOrders | null> {
    if (candidates.length === 0) return null;
    const work = await this.lockLanes(tx, saleId, candidates);
    const candidateRids = candidates.map((order) => order.rid);
    const locked = await this.orders.lockAll(tx, saleId, candidateRids);
    return { work, purchases: locked.filter(({ state }) => startStates[to].includes(state)).map(purchaseOf) };
  }

  /** Locks these items in a sale with one lane. */
  lockItems(tx: Transaction, saleId: string, itemIds: readonly string[]): Promise<SagaWork> {
    return this.lockLanes(tx, saleId, [{ lane: 0, items: itemIds.map((itemId) => ({ itemId, quantity: 1 })) }]);
  }

  /** Locks the lanes and their stock rows. Throws SaleMissingError if this service does not have the sale yet. */
  private async lockLanes(
    tx: Transaction,
    saleId: string,
    orders: readonly Pick<OrderRow, 'lane' | 'items'>[],
  ): Promise<SagaWork> {
    const itemIds = new Map<number, Set<string>>();
    for (const { lane, items } of orders) {
      const ofLane = itemIds.get(lane) ?? new Set();
      for (const item of items) ofLane.add(item.itemId);
      itemIds.set(lane, ofLane);
    }
    const stock = await lockStock(tx, saleId, itemIds);
    const sale = await this.sales.read(tx, saleId);
    if (!sale) throw new SaleMissingError(saleId);
    return { tx, sale, stock, nowMs: sale.readAtMs, sync: immediateSync(this.announcer, tx) };
  }
}
