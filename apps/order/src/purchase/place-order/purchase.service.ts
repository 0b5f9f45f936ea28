import { isRaffle, type EndCause, type ItemQuantity, type ReleaseReason, type Reservation } from '@floodgate/contracts';
import { tracedForOrders, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleStore } from '../../stock/sale/sale.store.js';
import { OrderEnding } from '../ending/order-ending.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import type { OrderRow } from '../order/order-row.js';
import { OrderStore } from '../order/order.store.js';
import type { OrderState } from '../order/order-transitions.js';
import { CombinedSync } from '../order/stock-sync.js';
import { SagaRunner } from '../saga/saga-runner.js';
import { claimOrderNumbers } from '../shop-order/claim-order-numbers.js';
import { hasPulledItem } from '../steps/check-inventory.js';
import { agreementOf, type AgreedReservation } from '../steps/order-offer.js';
import {
  markIfTooExpensive,
  newPurchase,
  ordersOf,
  purchaseOf,
  rejected,
  type Closing,
  type Origin,
  type Purchase,
  type SagaWork,
} from '../steps/purchase.js';
import { PurchaseLocks, type OrderToLock } from './purchase-locks.js';
import { PurchaseSaga } from './purchase.saga.js';

export interface RaffleWinners {
  reservations: AgreedReservation[];
  passingOn: ReadonlySet<string>;
}

/** A reservation that did not come straight from Redis, which may have lost it since. */
const delayed: Origin = { kind: 'reservation', epoch: null };

/**
 * Creates, pays and closes all orders. Each method takes all locks that it needs, in this order: lane, stock rows,
 * inventory rows, orders. Call it before your transaction locks an order row; otherwise transactions can deadlock.
 */
@Injectable()
export class PurchaseService {
  private readonly runner: SagaRunner<Purchase, SagaWork, Closing>;

  constructor(
    private readonly saga: PurchaseSaga,
    private readonly locks: PurchaseLocks,
    private readonly orders: OrderStore,
    private readonly sales: SaleStore,
    private readonly announcer: OrderAnnouncer,
    readonly ending: OrderEnding,
  ) {
    this.runner = new SagaRunner(saga.steps);
  }

  /**
   * Turns one lane's reservations into orders, in message order. Each new order is PENDING, PAID if it is free, or CLOSED with the
   * reason for its refusal. A raffle refuses every reservation.
   *
   * Redelivery is safe: a reservation that already has an order is skipped, except that a STUCK order becomes PENDING again.
   * @param epoch the lane's epoch when Redis made these reservations. Omit it if they don't come straight from Redis
   * @throws if this service has no copy of the sale yet, or a reservation names an unknown item. Nothing is written then
   */
  place(
    tx: Transaction,
    saleId: string,
    lane: number,
    reservations: readonly Reservation[],
    epoch?: number,
  ): Promise<OrderRow[]> {
    return tracedForOrders(idsOf(reservations), 'place-order', async () => {
      const { work, fresh, existing } = await this.locks.lockReservations(tx, saleId, lane, reservations);
      // A later epoch means that Redis has been reloaded since, possibly without these reservations.
      const isCurrent = epoch !== undefined && (await this.sales.holdEpoch(tx, saleId, lane)) === epoch;
      const origin: Origin = isCurrent ? { kind: 'reservation', epoch } : delayed;
      if (epoch !== undefined) await this.saga.order.repeat(work, existing);
      if (isRaffle(work.sale)) return this.refuse(work, lane, fresh, origin, rejected);
      const unparked = (await this.saga.order.unpark(work, existing)).map(purchaseOf);
      const purchases = await this.decide(work, lane, fresh, origin);
      await this.payFree(work, [...unparked, ...purchases]);
      return ordersOf(purchases);
    });
  }

  /**
   * Creates a STUCK order for each reservation of a dead letter. The order holds its units until an operator replays or
   * closes it. Reservations that get no units, or that name invalid items, get a CLOSED order with the reason.
   */
  async park(
    tx: Transaction,
    saleId: string,
    lane: number,
    reservations: readonly Reservation[],
  ): Promise<{ parked: string[]; rejected: string[] }> {
    const { work, fresh } = await this.locks.lockReservations(tx, saleId, lane, reservations);
    const valid = isRaffle(work.sale) ? [] : fresh.filter((reservation) => hasValidItems(work, lane, reservation));
    const invalid = fresh.filter((reservation) => !valid.includes(reservation));
    const rows = [
      ...ordersOf(await this.decide(work, lane, valid, delayed, 'STUCK')),
      ...(await this.refuse(work, lane, invalid, delayed, rejected)),
    ];
    const ridsIn = (state: OrderState): string[] => rows.filter((row) => row.state === state).map((row) => row.rid);
    return { parked: ridsIn('STUCK'), rejected: ridsIn('CLOSED') };
  }

  /**
   * Writes a CLOSED order for each reservation whose message has not arrived yet, so that this message cannot create an
   * order later. Skips reservations that have an order already; the caller then closes that order. Returns `existed` if
   * all have one.
   */
  async tombstone(
    tx: Transaction,
    saleId: string,
    lane: number,
    reservations: readonly Reservation[],
    reason: ReleaseReason,
  ): Promise<'written' | 'existed'> {
    const { work, fresh } = await this.locks.lockReservations(tx, saleId, lane, reservations);
    await this.refuse(work, lane, fresh, delayed, { reason });
    return fresh.length > 0 ? 'written' : 'existed';
  }

  /**
   * Changes PENDING and CLOSING orders to PAID, which is the saga's point of no return. Ignores orders in other states,
   * and returns the changed ones.
   */
  async markPaid(tx: Transaction, saleId: string, rids: readonly string[]): Promise<OrderRow[]> {
    return this.markKnownPaid(tx, saleId, await this.locks.candidates(tx, saleId, rids, 'pay'));
  }

  /** As {@link markPaid}, for a caller that has read the lanes and items of the orders. These never change. */
  async markKnownPaid(
    tx: Transaction,
    saleId: string,
    orders: readonly OrderToLock[],
    { arePaidExactly } = { arePaidExactly: false },
  ): Promise<OrderRow[]> {
    const locked = await this.locks.lockCandidates(tx, saleId, orders, 'pay');
    if (!locked) return [];
    const origin: Origin = { kind: arePaidExactly ? 'exact-payment' : 'existing-order' };
    const purchases = locked.purchases.map((purchase) => ({ ...purchase, origin }));
    await tracedForOrders(orderIdsOf(purchases), 'pay-order', () =>
      this.runner.happened('payment.captured', locked.work, purchases),
    );
    // Their payments were under way when the product was pulled.
    const pulled = ordersOf(purchases).filter((order) => hasPulledItem(locked.work, order));
    await this.ending.beginUnlessCollected(tx, saleId, pulled, 'product-pulled');
    return ordersOf(purchases);
  }

  /**
   * Changes PENDING, CLOSING, STUCK and REFUNDING orders to CLOSED, and frees the units that haven't been shipped or handed over.
   * CLOSING and REFUNDING orders keep the reason that they already have, and the others get `reason`. Ignores orders in other states,
   * and returns the changed ones.
   */
  async closeOrders(
    tx: Transaction,
    saleId: string,
    rids: readonly string[],
    reason: ReleaseReason,
    cause?: EndCause,
  ): Promise<OrderRow[]> {
    const locked = await this.locks.lockOrders(tx, saleId, rids, 'close');
    if (!locked) return [];
    const { work, purchases } = locked;
    await tracedForOrders(orderIdsOf(purchases), 'close-order', () => this.undo(work, purchases, { reason, cause }));
    await this.saga.inventory.returned(work, purchases);
    return ordersOf(purchases);
  }

  /**
   * Replaces a PENDING order whose `missing` units turned out not to exist, and writes those off. The remaining units move to the new
   * order `rid` in the same transaction, so no other buyer can take them. Returns the new order, which is CLOSED if it couldn't get
   * them, or null if the old order is no longer PENDING.
   */
  async shorten(
    tx: Transaction,
    { saleId, rid: before }: OrderRow,
    rid: string,
    missing: readonly ItemQuantity[],
  ): Promise<OrderRow | null> {
    const locked = await this.locks.lockOrders(tx, saleId, [before], 'close');
    const purchase = locked?.purchases[0];
    if (!locked || purchase?.order.state !== 'PENDING') return null;
    const { work } = locked;
    const { lane, accountId, ipHash, number, items, reservedAt, reference } = purchase.order;
    await this.saga.inventory.foundMissing(work, lane, missing);
    await this.ending.dropMissing(work, purchase.order, missing, rid);
    const left = items.flatMap(({ itemId, quantity }) => {
      const rest = quantity - (missing.find((item) => item.itemId === itemId)?.quantity ?? 0);
      return rest > 0 ? [{ itemId, quantity: rest }] : [];
    });
    const reservation = { rid, accountId, ipHash, number, items: left, reservedAtMs: reservedAt.getTime() };
    const remainder = { ...reservation, ...agreementOf(purchase.order) };
    const order = await this.inOneSync(work, lane, async (combined) => {
      await this.undo(combined, [purchase], { reason: 'out-of-inventory', replacedBy: rid });
      const [shorter] = await tracedForOrders(idsOf([remainder]), 'place-order', () =>
        this.decide(combined, lane, [remainder], { kind: 'remainder' }),
      );
      if (shorter!.order.state === 'PENDING') await this.orders.inheritReference(tx, shorter!.order, reference);
      await this.payFree(combined, [shorter!]);
      return shorter!.order;
    });
    await this.saga.inventory.returned(work, [purchase]);
    return order;
  }

  /**
   * Places the orders of a raffle's winners. A raffle always has one lane.
   * @param choose picks the winners, if there are any, while the lane and these items are locked
   */
  async placeRaffleOrders(
    tx: Transaction,
    saleId: string,
    itemIds: readonly string[],
    choose: (work: SagaWork) => Promise<RaffleWinners | null>,
  ): Promise<OrderRow[]> {
    const work = await this.locks.lockItems(tx, saleId, itemIds);
    const winners = await choose(work);
    if (!winners) return [];
    const { reservations, passingOn } = winners;
    return tracedForOrders(idsOf(reservations), 'place-order', async () => {
      const purchases = await this.decide(work, 0, reservations, { kind: 'raffle', passingOn });
      await this.payFree(work, purchases);
      return ordersOf(purchases);
    });
  }

  /** Closes locked orders. An order that already has a reason keeps it. */
  private async undo(work: SagaWork, purchases: readonly Purchase[], closing: Closing): Promise<void> {
    const refunded = ordersOf(purchases).filter(({ state }) => state === 'REFUNDING');
    await this.ending.settleUnits(work, refunded);
    for (const [reason, group] of Map.groupBy(purchases, ({ order }) => order.reason ?? closing.reason))
      await this.runner.undoFrom('await payment', work, group, { ...closing, reason });
  }

  /** Runs `change`, and reports all of its stock changes to Redis in a single message. */
  private async inOneSync<T>(work: SagaWork, lane: number, change: (work: SagaWork) => Promise<T>): Promise<T> {
    const sync = new CombinedSync(this.announcer);
    const result = await change({ ...work, sync });
    await sync.send(work.tx, work.sale.saleId, lane);
    return result;
  }

  /** Orders that cost nothing do not wait for a payment. */
  private async payFree(work: SagaWork, purchases: readonly Purchase[]): Promise<void> {
    const free = purchases.filter(({ order }) => order.state === 'PENDING' && order.amount === 0);
    if (free.length > 0) await this.runner.happened('payment.captured', work, free);
  }

  /**
   * Runs the saga for new reservations. Those that cost more than their buyers accept, can't have their shop's order number, or fail a
   * step get a CLOSED order with the reason.
   */
  private async decide(
    work: SagaWork,
    lane: number,
    reservations: readonly AgreedReservation[],
    origin: Origin,
    state: 'PENDING' | 'STUCK' = 'PENDING',
  ): Promise<Purchase[]> {
    for (const { items } of reservations) for (const { itemId } of items) work.stock.get(lane, itemId); // throws for an unknown item
    const purchases = reservations.map((reservation) => newPurchase(work, lane, reservation, origin, state));
    const refused = new Map<Purchase, Closing>();
    for (const { subject, reason } of await claimOrderNumbers(work, purchases)) refused.set(subject, reason);
    for (const [at, purchase] of purchases.entries())
      if (!refused.has(purchase) && markIfTooExpensive(purchase, reservations[at]!)) refused.set(purchase, rejected);
    const { undone } = await this.runner.start(
      work,
      purchases.filter((purchase) => !refused.has(purchase)),
    );
    await this.saga.order.refuse(work, [...[...refused].map(([subject, reason]) => ({ subject, reason })), ...undone]);
    return purchases;
  }

  private async refuse(
    work: SagaWork,
    lane: number,
    reservations: readonly Reservation[],
    origin: Origin,
    reason: Closing,
  ): Promise<OrderRow[]> {
    const refused = reservations.map((reservation) => ({
      subject: newPurchase(work, lane, reservation, origin),
      reason,
    }));
    await claimOrderNumbers(
      work,
      refused.map(({ subject }) => subject),
    );
    await this.saga.order.refuse(work, refused);
    return refused.map(({ subject }) => subject.order);
  }
}

const idsOf = (reservations: readonly { rid: string }[]) => (): string[] => reservations.map(({ rid }) => rid);
const orderIdsOf = (purchases: readonly Purchase[]) => (): string[] => purchases.map(({ order }) => order.rid);

/** Whether every item belongs to the sale, and none is listed twice. */
const hasValidItems = (work: SagaWork, lane: number, { items }: Reservation): boolean =>
  items.every((item) => work.stock.find(lane, item.itemId)) &&
  new Set(items.map((item) => item.itemId)).size === items.length;
