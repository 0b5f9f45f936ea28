import { owedGoods, type ItemQuantity, type OrderLineView } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { goodsWithShop, undoShopDelivery } from '../order/goods-with-shop.js';
import { addMoves, readOrderLinesOf, type NewMove } from '../order/order-lines.store.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import { OrderStore } from '../order/order.store.js';
import {
  allOf,
  keptUnits,
  minus,
  noRefundedUnits,
  plus,
  quantityOf,
  type RefundedUnits,
} from '../order/refunded-units.js';
import { ClaimCodes } from '../steps/claim-codes.js';
import { OrderEnding } from './order-ending.js';
import { RefundStock } from './refund-stock.js';

/** Units that are refunded by item. */
export interface UnitsRefund extends Pick<NewMove, 'items' | 'causeId'> {
  cause: 'refund' | 'withdrawal';
  /** Staff say that the units do not exist any more. */
  areMissing?: boolean;
  /** The shop that delivers the order has the units in stock. It reports that itself, unless no money goes back. */
  areBackInShop?: boolean;
}

/**
 * Takes units out of a paid order: they are no longer packed, and their codes are no longer valid. Refunded units get their ledger entries
 * in the same transaction, and none at the end of the order. A reservation in Redis never changes its items, so freed units return as a
 * larger allotment, which shrinks in the message that closes their order.
 */
@Injectable()
export class DropUnits {
  constructor(
    private readonly codes: ClaimCodes,
    private readonly announcer: OrderAnnouncer,
    private readonly orders: OrderStore,
    private readonly stock: RefundStock,
    readonly ending: OrderEnding,
  ) {}

  /**
   * Drops refunded units, those that are still owed first. Owed units are free again at once, unless they are missing or no
   * code is left for them. The others have left or were given up before, so they are written off. Call it under the lane's
   * lock: only then is it safe to lock the stock rows after the order.
   */
  async refund(
    tx: Transaction,
    rid: string,
    { areMissing, areBackInShop, ...move }: UnitsRefund,
  ): Promise<RefundedUnits> {
    if (move.items.length === 0) return { freed: [], writtenOff: [] };
    const order = (await this.orders.lock(tx, rid))!;
    const work = await this.stock.lock(tx, order);
    const { lines, moves } = await readOrderLinesOf(tx, order);
    const withShop = atMost(move.items, goodsWithShop(moves));
    const owed = plus(owedUnits(lines), areBackInShop ? withShop : []);
    const inStock = atMost(move.items, owed);
    await addMoves(tx, order.saleId, [...undoShopDelivery(rid, moves, withShop), { rid, kind: 'dropped', ...move }]);
    const withoutCode = await this.codes.takeSpare(work, rid, minus(owed, inStock), inStock);
    const freed = areMissing ? [] : minus(inStock, withoutCode);
    // Staff can't know where a shop's goods are, so these stay sold until the shop reports the refund.
    const undecided = areMissing || areBackInShop ? [] : withShop;
    // The withdrawal of a sale may have freed units that staff refund later.
    const units = { freed, writtenOff: minus(atMost(move.items, keptUnits(order)), plus(freed, undecided)) };
    await this.stock.record(work, order, units);
    await this.announcer.changed(tx, [order]);
    return units;
  }

  /** Frees or writes off the goods of a refund by staff, now that the shop which delivers them has reported it. */
  async settleWithShop(tx: Transaction, rid: string, items: readonly ItemQuantity[], areBack: boolean): Promise<void> {
    const order = (await this.orders.lock(tx, rid))!;
    const { lines, moves } = await readOrderLinesOf(tx, order);
    if (order.state === 'CLOSED' || !moves.some(({ cause }) => cause === 'shop')) return;
    const refunded = lines.map(({ itemId, refunded: quantity = 0 }) => ({ itemId, quantity }));
    const undecided = atMost(items, minus(refunded, allOf(order.refundedUnits ?? noRefundedUnits)));
    const units = { ...noRefundedUnits, [areBack ? 'freed' : 'writtenOff']: undecided };
    await this.stock.record(await this.stock.lock(tx, order), order, units);
  }

  /** The shop has all goods of an ending order in stock, so they will be sold again. */
  async takeBackFromShop(tx: Transaction, rid: string): Promise<void> {
    const order = await this.orders.lock(tx, rid);
    if (!order || order.state === 'CLOSED') return;
    await addMoves(tx, order.saleId, undoShopDelivery(rid, (await readOrderLinesOf(tx, order)).moves));
  }

  /** None of the order's remaining units will be sold again when it ends. */
  async dropAll(tx: Transaction, rid: string): Promise<void> {
    const order = await this.orders.lock(tx, rid);
    if (!order || order.state === 'CLOSED') return;
    // The lines of an order that is being refunded count all of its units as dropped, so only the moves tell which ones are.
    const { moves } = await readOrderLinesOf(tx, order);
    const items = minus(
      order.items,
      moves.filter(({ kind }) => kind === 'dropped'),
    );
    await addMoves(tx, order.saleId, [{ rid, kind: 'dropped', cause: 'missing', items }]);
  }

  /** Staff give up the goods that an order still owes. The buyer gets no refund, so they stay sold. Returns these goods. */
  async dropOwedGoods(tx: Transaction, rid: string): Promise<ItemQuantity[]> {
    const order = await this.orders.lock(tx, rid);
    if (!order) return [];
    const items = owedGoods((await readOrderLinesOf(tx, order)).lines);
    if (items.length === 0) return [];
    await addMoves(tx, order.saleId, [{ rid, kind: 'dropped', cause: 'missing', items }]);
    await this.announcer.changed(tx, [order]);
    return items;
  }
}

const owedUnits = (lines: readonly OrderLineView[]): ItemQuantity[] =>
  lines.map(({ itemId, owed }) => ({ itemId, quantity: owed }));

const atMost = (items: readonly ItemQuantity[], limits: readonly ItemQuantity[]): ItemQuantity[] =>
  items
    .map(({ itemId, quantity }) => ({ itemId, quantity: Math.min(quantity, quantityOf(limits, itemId)) }))
    .filter(({ quantity }) => quantity > 0);
