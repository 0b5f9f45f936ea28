import { maySeeSale, refuse, saleOfReservation, type Actor, type Refusal } from '@floodgate/contracts';
import { Database, Semaphore, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import { findPurge } from '../../stock/sale/sale-purge.js';
import { SaleStore, type SaleCopy } from '../../stock/sale/sale.store.js';
import { noSuchOrder, type OrderRow } from '../order/order-row.js';
import { OrderStore } from '../order/order.store.js';
import { SupportLimit } from './support-limit.js';

/** Less than half of the pool, which a burst would otherwise fill. More would mostly wait for the lock of the same lane. */
export const turnsPerSale = 4;
/**
 * In a backlog only the newest requests can still be answered before the gateway gives up. That is after three seconds, or seven for
 * reports of money, which have more steps to take after their turn.
 */
const patience = { waitMaxMs: 3_000, backlogMs: 1_000 };

export interface FoundOrder {
  order: OrderRow;
  sale: SaleCopy;
}

/** Finds the orders that staff want to change. */
@Injectable()
export class StaffOrders {
  private readonly turns = new Semaphore(turnsPerSale, patience);

  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly sales: SaleStore,
    readonly limit: SupportLimit,
  ) {}

  find(actor: Actor, rid: string): Promise<FoundOrder | Refusal> {
    return this.database.transaction((tx) => this.lock(tx, actor, rid));
  }

  /** A transaction for a request that a shop's servers or tills may send for many orders at once. Refusal: OVERLOADED. */
  async inTurn<T>(rid: string, work: (tx: Transaction) => Promise<T>): Promise<T | Refusal> {
    const saleId = saleOfReservation(rid) ?? '';
    if (!(await this.turns.acquire(saleId))) return refuse('OVERLOADED', 'too-many-requests');
    return this.database.transaction(work).finally(() => this.turns.release(saleId));
  }

  /** A further transaction of a request that has had its turn. It goes first and is never refused, so that the first wasn't in vain. */
  async inNextTurn<T>(rid: string, work: (tx: Transaction) => Promise<T>): Promise<T> {
    const saleId = saleOfReservation(rid) ?? '';
    await this.turns.acquireNext(saleId);
    return this.database.transaction(work).finally(() => this.turns.release(saleId));
  }

  /** Locks the order's lane, so that its sale is not purged meanwhile. Another merchant's order is NOT_FOUND. */
  async lock(tx: Transaction, actor: Actor, rid: string): Promise<FoundOrder | Refusal> {
    const saleId = saleOfReservation(rid);
    if (saleId === null) return noSuchOrder();
    const [found] = await this.orders.read(tx, saleId, [rid]);
    if (found) await lockStock(tx, saleId, new Map([[found.lane, []]]));
    if (await findPurge(tx, saleId)) return refuse('NOT_FOUND', 'records-deleted');
    const order = await this.orders.lock(tx, rid);
    const sale = await this.sales.read(tx, saleId);
    return order && sale && maySeeSale(actor, sale) ? { order, sale } : noSuchOrder();
  }
}
