import {
  isRaffle,
  type Allotment,
  type EndCause,
  type ItemQuantity,
  type ReleaseReason,
  type Reservation,
} from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import { SaleMissingError, SaleStore } from '../../stock/sale/sale.store.js';
import { OrderEnding } from '../ending/order-ending.js';
import type { OrderRow } from '../order/order-row.js';
import { OrderStore } from '../order/order.store.js';
import type { OrderState } from '../order/order-transitions.js';
import { SagaRunner } from '../saga/saga-runner.js';
import { agreementOf, type AgreedReservation } from '../steps/order-offer.js';
import {
  markIfTooExpensive,
  newPurchase,
  ordersOf,
  purchaseOf,
  type Purchase,
  type PurchaseWork,
} from '../steps/purchase.js';
import { keepsForWaitlist, servesWaitlist, WaitlistService } from '../waitlist/waitlist.service.js';
import { PurchaseSaga } from './purchase.saga.js';

type Goal = 'pay' | 'close';
/** An order that is not locked yet. */
type Candidate = Pick<OrderRow, 'rid' | 'lane' | 'items'>;

interface LockedOrders {
  work: PurchaseWork;
  purchases: Purchase[];
}

/**
 * The states from which an order can be paid or closed. A REFUNDING order is closed once its payment has been refunded.
 */
const startStates: Record<Goal, readonly OrderState[]> = {
  pay: ['PENDING', 'CLOSING'],
  close: ['PENDING', 'CLOSING', 'STUCK', 'REFUNDING'],
};

/**
 * Creates, pays and closes all orders. Each method takes all locks that it needs, in this order: lane, stock rows,
 * inventory rows, orders. Call it before your transaction locks an order row; otherwise transactions can deadlock.
 */
@Injectable()
export class PurchaseService {
  private readonly runner: SagaRunner<Purchase, PurchaseWork, ReleaseReason>;

  constructor(
    private readonly saga: PurchaseSaga,
    private readonly orders: OrderStore,
    private readonly sales: SaleStore,
    private readonly waitlist: WaitlistService,
    readonly ending: OrderEnding,
  ) {
    this.runner = new SagaRunner(saga.steps);
  }

  /**
   * Decides reservations of one lane in message order. Returns the new orders: PENDING, PAID if the order costs
   * nothing, or CLOSED with a reason. A reservation that has an order already is not decided again, but a STUCK order
   * becomes PENDING. Writes nothing and throws if this service does not have the sale yet, or if a reservation names an
   * item that the sale does not have. A raffle refuses every reservation.
   * @param epoch the lane's epoch in which Redis had all these reservations, if it sent them
   */
  async place(
    tx: Transaction,
    saleId: string,
    lane: number,
    reservations: readonly Reservation[],
    epoch?: number,
  ): Promise<OrderRow[]> {
    const { work, fresh, existing } = await this.lockReservations(tx, saleId, lane, reservations);
    if (epoch !== undefined) {
      // In a later epoch, Redis was loaded again, perhaps without these reservations.
      if ((await this.sales.holdEpoch(tx, saleId, lane)) === epoch) work.epoch = epoch;
      await this.saga.order.repeat(work, existing);
    }
    if (isRaffle(work.sale)) return this.refuse(work, lane, fresh, 'order-rejected');
    const unparked = (await this.saga.order.unpark(work, existing)).map(purchaseOf);
    const purchases = await this.decide(work, lane, fresh, 'PENDING');
    await this.payFree(work, [...unparked, ...purchases]);
    return ordersOf(purchases);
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
    const { work, fresh } = await this.lockReservations(tx, saleId, lane, reservations);
    const valid = isRaffle(work.sale) ? [] : fresh.filter((reservation) => hasValidItems(work, lane, reservation));
    const invalid = fresh.filter((reservation) => !valid.includes(reservation));
    const rows = [
      ...ordersOf(await this.decide(work, lane, valid, 'STUCK')),
      ...(await this.refuse(work, lane, invalid, 'order-rejected')),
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
    const { work, fresh } = await this.lockReservations(tx, saleId, lane, reservations);
    await this.refuse(work, lane, fresh, reason);
    return fresh.length > 0 ? 'written' : 'existed';
  }

  /**
   * Changes PENDING and CLOSING orders to PAID, which is the saga's point of no return. Ignores orders in other states,
   * and returns the changed ones.
   */
  async markPaid(tx: Transaction, saleId: string, rids: readonly string[]): Promise<OrderRow[]> {
    return this.markKnownPaid(tx, saleId, await this.candidates(tx, saleId, rids, 'pay'));
  }

  /** As {@link markPaid}, for a caller that has read the lanes and items of the orders. These never change. */
  async markKnownPaid(
    tx: Transaction,
    saleId: string,
    orders: readonly Candidate[],
    known: Pick<PurchaseWork, 'arePaidExactly'> = {},
  ): Promise<OrderRow[]> {
    const locked = await this.lockCandidates(tx, saleId, orders, 'pay');
    if (!locked) return [];
    await this.runner.happened('payment.captured', { ...locked.work, ...known }, locked.purchases);
    return ordersOf(locked.purchases);
  }

  /**
   * Changes PENDING, CLOSING, STUCK and REFUNDING orders to CLOSED, and frees the units that are in the house. CLOSING and REFUNDING
   * orders have a reason already and keep it; the others get `reason`. Ignores orders in other states, and returns the
   * changed ones. If the sale has a waitlist, the next ones get the units at once, or after a pause.
   */
  async closeOrders(
    tx: Transaction,
    saleId: string,
    rids: readonly string[],
    reason: ReleaseReason,
    cause?: EndCause,
  ): Promise<OrderRow[]> {
    const locked = await this.lockOrders(tx, saleId, rids, 'close');
    if (!locked) return [];
    const { work, purchases } = locked;
    work.cause = cause;
    const hasList = servesWaitlist(work) || keepsForWaitlist(work);
    if (hasList) {
      work.together = [];
      work.allotments = [];
    }
    const refunded = ordersOf(purchases).filter(({ state }) => state === 'REFUNDING');
    await this.ending.settleUnits(work, refunded);
    for (const [why, group] of Map.groupBy(purchases, ({ order }) => order.reason ?? reason)) {
      await this.runner.undoFrom('await payment', work, group, why);
    }
    if (hasList) await this.giveToWaitlist(work, purchases);
    await this.saga.inventory.returned(work, purchases);
    return ordersOf(purchases);
  }

  /**
   * Closes a PENDING order of which some units do not exist, and writes these off. The new order `rid` gets the others, which no
   * other buyer can take in between. Returns the new order, which is CLOSED if it could not get them, or null if the old one is not
   * PENDING any more.
   */
  async shorten(
    tx: Transaction,
    { saleId, rid: before }: OrderRow,
    rid: string,
    missing: readonly ItemQuantity[],
  ): Promise<OrderRow | null> {
    const locked = await this.lockOrders(tx, saleId, [before], 'close');
    const purchase = locked?.purchases[0];
    if (!locked || purchase?.order.state !== 'PENDING') return null;
    const work: PurchaseWork = { ...locked.work, together: [], allotments: [], replacedBy: rid };
    const { lane, accountId, ipHash, number, items, reservedAt, reference } = purchase.order;
    await this.saga.inventory.foundMissing(work, lane, missing);
    await this.ending.dropMissing(work, purchase.order, missing, rid);
    await this.runner.undoFrom('await payment', work, [purchase], 'out-of-inventory');
    const left = items.flatMap(({ itemId, quantity }) => {
      const rest = quantity - (missing.find((item) => item.itemId === itemId)?.quantity ?? 0);
      return rest > 0 ? [{ itemId, quantity: rest }] : [];
    });
    const reservation = {
      rid,
      accountId,
      ipHash,
      number,
      items: left,
      reservedAtMs: reservedAt.getTime(),
    };
    const [shorter] = await this.decide(work, lane, [{ ...reservation, ...agreementOf(purchase.order) }], 'PENDING');
    if (shorter!.order.state === 'PENDING') await this.orders.inheritReference(tx, shorter!.order, reference);
    await this.payFree(work, [shorter!]);
    await this.saga.order.syncTogether(work);
    await this.saga.inventory.returned(work, [purchase]);
    return shorter!.order;
  }

  /**
   * Gives the units of these items that were kept for the waitlist to the next ones, and the rest to Redis.
   * @returns allotments that the caller must send to Redis, because no waitlist entry has got an order
   */
  async serveKept(tx: Transaction, saleId: string, itemIds: readonly string[]): Promise<Allotment[]> {
    const items = itemIds.map((itemId) => ({ itemId, quantity: 1 }));
    const allotments: Allotment[] = [];
    const work = { ...(await this.lockLanes(tx, saleId, [{ lane: 0, items }])), together: [], allotments };
    const reservations = await this.waitlist.serveKept(work, itemIds);
    await this.orderForWaitlist(work, 0, reservations);
    return reservations.length > 0 ? [] : allotments;
  }

  /**
   * Makes the orders of the winners of a raffle, which has one lane.
   * @param choose returns their reservations, while the lane and these items are locked
   */
  async grant(
    tx: Transaction,
    saleId: string,
    itemIds: readonly string[],
    choose: (work: PurchaseWork) => Promise<Reservation[]>,
  ): Promise<OrderRow[]> {
    const items = itemIds.map((itemId) => ({ itemId, quantity: 1 }));
    const work = { ...(await this.lockLanes(tx, saleId, [{ lane: 0, items }])), areWon: true };
    const purchases = await this.decide(work, 0, await choose(work), 'PENDING');
    await this.payFree(work, purchases);
    return ordersOf(purchases);
  }

  /** A sale with a list has one lane. */
  private async giveToWaitlist(work: PurchaseWork, closed: readonly Purchase[]): Promise<void> {
    const lane = closed[0]?.order.lane ?? 0;
    if (keepsForWaitlist(work)) await this.waitlist.keep(work, closed);
    await this.orderForWaitlist(work, lane, servesWaitlist(work) ? await this.waitlist.serve(work, lane, closed) : []);
  }

  private async orderForWaitlist(
    work: PurchaseWork,
    lane: number,
    reservations: readonly Reservation[],
  ): Promise<void> {
    await this.payFree(work, await this.decide(work, lane, reservations, 'PENDING'));
    await this.saga.order.syncTogether(work);
  }

  /** Orders that cost nothing do not wait for a payment. */
  private async payFree(work: PurchaseWork, purchases: readonly Purchase[]): Promise<void> {
    const free = purchases.filter(({ order }) => order.state === 'PENDING' && order.amount === 0);
    if (free.length > 0) await this.runner.happened('payment.captured', work, free);
  }

  /** Runs the saga for new reservations. Those that cost more than their buyers accept, or fail a step, get a CLOSED order with the reason. */
  private async decide(
    work: PurchaseWork,
    lane: number,
    reservations: readonly AgreedReservation[],
    state: 'PENDING' | 'STUCK',
  ): Promise<Purchase[]> {
    for (const { items } of reservations) for (const { itemId } of items) work.stock.get(lane, itemId); // throws for an unknown item
    const purchases = reservations.map((reservation) => newPurchase(work, lane, reservation, state));
    const tooExpensive = new Set(purchases.filter((purchase, at) => markIfTooExpensive(purchase, reservations[at]!)));
    const { undone } = await this.runner.start(
      work,
      purchases.filter((purchase) => !tooExpensive.has(purchase)),
    );
    const refused = [...tooExpensive].map((subject) => ({ subject, reason: 'order-rejected' as const }));
    await this.saga.order.refuse(work, [...refused, ...undone]);
    return purchases;
  }

  private async refuse(
    work: PurchaseWork,
    lane: number,
    reservations: readonly Reservation[],
    reason: ReleaseReason,
  ): Promise<OrderRow[]> {
    const refused = reservations.map((reservation) => ({ subject: newPurchase(work, lane, reservation), reason }));
    await this.saga.order.refuse(work, refused);
    return refused.map(({ subject }) => subject.order);
  }

  /**
   * Locks the lane. Returns the orders that exist already, and as `fresh` the reservations without an order. Until the
   * transaction ends, no other instance can create orders for these.
   */
  private async lockReservations(
    tx: Transaction,
    saleId: string,
    lane: number,
    reservations: readonly Reservation[],
  ): Promise<{ work: PurchaseWork; fresh: AgreedReservation[]; existing: OrderRow[] }> {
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
    return { work, fresh: [...byRid.values()], existing };
  }

  /** Locks those of the orders that can be paid or closed. Returns null if there are none. */
  private async lockOrders(
    tx: Transaction,
    saleId: string,
    rids: readonly string[],
    to: Goal,
  ): Promise<LockedOrders | null> {
    return this.lockCandidates(tx, saleId, await this.candidates(tx, saleId, rids, to), to);
  }

  private async candidates(tx: Transaction, saleId: string, rids: readonly string[], to: Goal): Promise<Candidate[]> {
    return (await this.orders.read(tx, saleId, rids)).filter(({ state }) => startStates[to].includes(state));
  }

  private async lockCandidates(
    tx: Transaction,
    saleId: string,
    candidates: readonly Candidate[],
    to: Goal,
  ): Promise<LockedOrders | null> {
    if (candidates.length === 0) return null;
    const work = await this.lockLanes(tx, saleId, candidates);
    const candidateRids = candidates.map((order) => order.rid);
    const locked = await this.orders.lockAll(tx, saleId, candidateRids);
    return { work, purchases: locked.filter(({ state }) => startStates[to].includes(state)).map(purchaseOf) };
  }

  /** Locks the lanes and their stock rows. Throws SaleMissingError if this service does not have the sale yet. */
  private async lockLanes(
    tx: Transaction,
    saleId: string,
    orders: readonly Pick<OrderRow, 'lane' | 'items'>[],
  ): Promise<PurchaseWork> {
    const itemIds = new Map<number, Set<string>>();
    for (const { lane, items } of orders) {
      const ofLane = itemIds.get(lane) ?? new Set();
      for (const item of items) ofLane.add(item.itemId);
      itemIds.set(lane, ofLane);
    }
    const stock = await lockStock(tx, saleId, itemIds);
    const sale = await this.sales.read(tx, saleId);
    if (!sale) throw new SaleMissingError(saleId);
    return { tx, sale, stock, nowMs: sale.readAtMs };
  }
}

/** Whether every item belongs to the sale, and none is listed twice. */
const hasValidItems = (work: PurchaseWork, lane: number, { items }: Reservation): boolean =>
  items.every((item) => work.stock.find(lane, item.itemId)) &&
  new Set(items.map((item) => item.itemId)).size === items.length;
