import type { ReleaseReason } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { countedIn } from '../order/abandoned.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import type { OrderRow } from '../order/order-row.js';
import { OrderStore } from '../order/order.store.js';
import { holdsUnits } from '../order/order-transitions.js';
import type { Failure } from '../saga/saga.js';
import { ordersOf, payByOf, type Purchase, type PurchaseWork } from './purchase.js';

/**
 * Writes the order's row in the steps of the saga. Messages about the order are written to the outbox in the same
 * transaction.
 */
@Injectable()
export class CreateOrder {
  constructor(
    private readonly orders: OrderStore,
    private readonly announcer: OrderAnnouncer,
  ) {}

  async create(work: PurchaseWork, purchases: readonly Purchase[]): Promise<void> {
    await this.orders.insert(work.tx, ordersOf(purchases));
    for (const purchase of purchases) purchase.hasRow = true;
    const orders = ordersOf(purchases);
    if (work.epoch === undefined) await this.sync(work, orders);
    else await this.announcer.confirm(work.tx, orders, work.epoch);
    if (!work.areWon) return this.announcer.notify(work.tx, orders);
    for (const [passesOn, some] of Map.groupBy(orders, ({ items }) => work.passingOn?.has(items[0]!.itemId) ?? false))
      await this.announcer.notify(work.tx, some, { won: true, passesOn });
  }

  /** Sends the state of existing orders to Redis again. Their reservations came again, so Redis may not know it. */
  async repeat(work: PurchaseWork, orders: readonly OrderRow[]): Promise<void> {
    await this.announcer.sync(work.tx, countedIn(work.sale, orders));
  }

  /** Writes a CLOSED row for purchases that failed a step, so that a repeated message is not decided again. */
  async refuse(work: PurchaseWork, refused: readonly Failure<Purchase, ReleaseReason>[]): Promise<void> {
    if (refused.length === 0) return;
    for (const { subject, reason } of refused)
      subject.order = { ...subject.order, state: 'CLOSED', reason, payBy: null };
    const purchases = refused.map(({ subject }) => subject);
    await this.create(work, purchases);
  }

  /** Ignores purchases without a row. */
  async close(work: PurchaseWork, purchases: readonly Purchase[], reason: ReleaseReason): Promise<void> {
    const existing = purchases.filter((purchase) => purchase.hasRow);
    if (existing.length === 0) return;
    update(existing, await this.orders.close(work.tx, work.sale.saleId, ridsOf(existing), reason, work.cause));
    // For orders with missing units, write-off.ts informs Redis, which must get the smaller allotment together with
    // these rows.
    const whole = existing.filter(({ order }) => order.missing === null);
    await this.sync(work, ordersOf(whole));
    await this.announcer.notify(work.tx, ordersOf(existing), work.replacedBy ? { replacedBy: work.replacedBy } : {});
  }

  /** Changes the orders to PAID. A later step informs the buyers, after their voucher codes are claimed. */
  async pay(work: PurchaseWork, purchases: readonly Purchase[]): Promise<void> {
    update(purchases, await this.orders.pay(work.tx, work.sale.saleId, ridsOf(purchases)));
    await this.sync(work, ordersOf(purchases));
  }

  async notify(work: PurchaseWork, purchases: readonly Purchase[]): Promise<void> {
    await this.announcer.paid(work.tx, ordersOf(purchases), work.arePaidExactly ?? false);
  }

  /**
   * Sends the orders collected in `work.together`. Those that hold units come first: Redis applies many rows in several
   * steps, and no unit may be free between two of them.
   */
  async syncTogether({ tx, together = [], allotments }: PurchaseWork): Promise<void> {
    const holding = together.filter(isOpen);
    const closed = together.filter((order) => !isOpen(order));
    await this.announcer.syncTogether(tx, [...holding, ...closed], allotments);
  }

  private async sync(work: PurchaseWork, orders: readonly OrderRow[]): Promise<void> {
    if (work.together) work.together.push(...countedIn(work.sale, orders));
    else await this.announcer.sync(work.tx, countedIn(work.sale, orders));
  }

  /**
   * Changes STUCK orders to PENDING, with a new time limit for the payment, unless the sale was withdrawn. Ignores
   * orders in other states.
   */
  async unpark(work: PurchaseWork, orders: readonly OrderRow[]): Promise<OrderRow[]> {
    const stuck = orders.filter((order) => order.state === 'STUCK').map((order) => order.rid);
    if (stuck.length === 0 || work.sale.state === 'WITHDRAWN') return [];
    const payBy = payByOf(work.sale, work.nowMs);
    const rows = await this.orders.unpark(work.tx, work.sale.saleId, stuck, payBy);
    await this.announcer.sync(work.tx, rows);
    await this.announcer.notify(work.tx, rows);
    return rows;
  }
}

/**
 * Puts the written fields into the purchases. Throws if a row is missing, because its state has then changed although it
 * was locked.
 */
function update(purchases: readonly Purchase[], rows: readonly (Partial<OrderRow> & { rid: string })[]): void {
  const byRid = new Map(rows.map((row) => [row.rid, row]));
  for (const purchase of purchases) {
    const row = byRid.get(purchase.order.rid);
    if (!row) throw new Error(`order ${purchase.order.rid} is no longer ${purchase.order.state}`);
    purchase.order = { ...purchase.order, ...row };
  }
}

const isOpen = ({ state }: OrderRow): boolean => holdsUnits(state);
const ridsOf = (purchases: readonly Purchase[]): string[] => purchases.map((purchase) => purchase.order.rid);
