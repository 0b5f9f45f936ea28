import { owedGoods } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { addUnemailedWins } from '../deadline/unemailed-wins.js';
import { payByOf } from '../deadline/first-deadline.js';
import { countedIn } from '../order/abandoned.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import { addMoves, readOrderLines, type NewMove } from '../order/order-lines.store.js';
import type { OrderRow } from '../order/order-row.js';
import { OrderStore } from '../order/order.store.js';
import { forgiveUnseen } from '../order/unseen-orders.js';
import type { Failure } from '../saga/saga.js';
import type { QueueWin } from './order-offer.js';
import { keepParkedWins, readParkedWins } from './parked-wins.js';
import { ordersOf, type Closing, type Origin, type Purchase, type PurchaseWork, type SagaWork } from './purchase.js';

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

  async create(work: SagaWork, purchases: readonly Purchase[]): Promise<void> {
    const wins = purchases.filter(({ queueWin, origin }) => queueWin !== undefined || origin.kind === 'raffle');
    await this.orders.insert(work.tx, ordersOf(purchases));
    await addUnemailedWins(work.tx, ordersOf(wins));
    await keepParkedWins(work.tx, purchases);
    for (const purchase of purchases) purchase.hasRow = true;
    for (const [origin, group] of Map.groupBy(purchases, (purchase) => purchase.origin))
      await this.announce(work, group, origin);
  }

  /** Sends the state of existing orders to Redis again. Their reservations came again, so Redis may not know it. */
  async repeat(work: PurchaseWork, orders: readonly OrderRow[]): Promise<void> {
    await this.announcer.sync(work.tx, countedIn(work.sale, orders));
  }

  /** Writes a CLOSED row for purchases that failed a step, so that a repeated message is not decided again. */
  async refuse(work: SagaWork, refused: readonly Failure<Purchase, Closing>[]): Promise<void> {
    if (refused.length === 0) return;
    for (const { subject, reason: closing } of refused) {
      const { reason, cause = subject.order.cause } = closing;
      subject.order = { ...subject.order, state: 'CLOSED', reason, cause, payBy: null };
    }
    const purchases = refused.map(({ subject }) => subject);
    await this.create(work, purchases);
  }

  /** Ignores purchases without a row. */
  async close(work: SagaWork, purchases: readonly Purchase[], { reason, cause, replacedBy }: Closing): Promise<void> {
    const existing = purchases.filter((purchase) => purchase.hasRow);
    if (existing.length === 0) return;
    update(existing, await this.orders.close(work.tx, work.sale.saleId, ridsOf(existing), reason, cause));
    // For orders with missing units, write-off.ts informs Redis, which must get the smaller allotment together with
    // these rows.
    const whole = existing.filter(({ order }) => order.missing === null);
    await work.sync.add(await forgiveUnseen(work.tx, work.sale, ordersOf(whole)));
    await this.announcer.notify(work.tx, ordersOf(existing), replacedBy ? { replacedBy } : {});
  }

  /** Changes the orders to PAID. A later step informs the buyers, after their voucher codes are claimed. */
  async pay(work: SagaWork, purchases: readonly Purchase[]): Promise<void> {
    update(purchases, await this.orders.pay(work.tx, work.sale.saleId, ridsOf(purchases)));
    await this.sync(work, ordersOf(purchases));
  }

  async notify(work: PurchaseWork, purchases: readonly Purchase[]): Promise<void> {
    const arePaidExactly = purchases.every(({ origin }) => origin.kind === 'exact-payment');
    await this.announcer.paid(work.tx, ordersOf(purchases), arePaidExactly);
  }

  /**
   * A shop that takes the payment also delivers, and doesn't have to tell us when. So the goods count as delivered from now on. An
   * order with vouchers is fulfilled once it has its codes.
   */
  async handToShop(work: SagaWork, purchases: readonly Purchase[]): Promise<void> {
    const { tx, sale } = work;
    if (!sale.isPaidInShop) return;
    const orders = ordersOf(purchases);
    const found = await readOrderLines(tx, orders);
    const linesOf = ({ rid }: OrderRow) => found.get(rid)!.lines;
    const moves = orders.map((order): NewMove => ({
      rid: order.rid,
      kind: 'out',
      cause: 'shop',
      items: owedGoods(linesOf(order)),
    }));
    await addMoves(tx, sale.saleId, moves);

    const hasOnlyGoods = (order: OrderRow): boolean => linesOf(order).every(({ kind }) => kind === 'goods');
    const rids = orders.filter(hasOnlyGoods).map(({ rid }) => rid);
    if (rids.length === 0) return;
    const fulfilled = await this.orders.fulfil(tx, sale.saleId, rids);
    await this.sync(work, fulfilled);
    await this.announcer.notify(tx, fulfilled, { byShop: true });
  }

  /**
   * Changes STUCK orders to PENDING, with a new time limit for the payment, unless the sale was withdrawn. Ignores
   * orders in other states.
   */
  async unpark(work: PurchaseWork, orders: readonly OrderRow[]): Promise<OrderRow[]> {
    const stuck = orders.filter((order) => order.state === 'STUCK').map((order) => order.rid);
    if (stuck.length === 0 || work.sale.state === 'WITHDRAWN') return [];
    const unparked: OrderRow[] = [];
    for (const { win, rids } of await readParkedWins(work.tx, work.sale.saleId, stuck)) {
      const payBy = payByOf(work.sale, work.nowMs, win?.extraWindowMs);
      const rows = await this.orders.unpark(work.tx, work.sale.saleId, rids, payBy);
      await this.announcer.sync(work.tx, rows);
      await this.announcer.notify(work.tx, rows, win ? eventFieldsOf(win) : undefined);
      unparked.push(...rows);
    }
    return unparked;
  }

  /** Tells Redis and the buyers about new orders. */
  private async announce(work: SagaWork, purchases: readonly Purchase[], origin: Origin): Promise<void> {
    const orders = ordersOf(purchases);
    if (origin.kind === 'reservation' && origin.epoch !== null)
      await this.announcer.confirm(work.tx, orders, origin.epoch);
    else await this.sync(work, orders);
    if (purchases.some(({ queueWin }) => queueWin)) return this.announceQueueWins(work, purchases);
    if (origin.kind !== 'raffle') return this.announcer.notify(work.tx, orders);
    for (const [passesOn, some] of Map.groupBy(orders, ({ items }) => origin.passingOn.has(items[0]!.itemId)))
      await this.announcer.notify(work.tx, some, { won: true, passesOn });
  }

  /** Direct orders may be among them. */
  private async announceQueueWins({ tx }: SagaWork, purchases: readonly Purchase[]): Promise<void> {
    for (const alike of Map.groupBy(purchases, ({ queueWin }) => JSON.stringify(queueWin)).values()) {
      const { queueWin } = alike[0]!;
      await this.announcer.notify(tx, ordersOf(alike), queueWin && eventFieldsOf(queueWin));
    }
  }

  private sync({ sale, sync }: SagaWork, orders: readonly OrderRow[]): Promise<void> {
    return sync.add(countedIn(sale, orders));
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

const eventFieldsOf = ({ soldOut }: QueueWin) => ({ fromQueue: true, soldOut: soldOut ?? undefined }) as const;

const ridsOf = (purchases: readonly Purchase[]): string[] => purchases.map((purchase) => purchase.order.rid);
