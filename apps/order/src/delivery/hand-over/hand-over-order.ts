import { randomBytes } from 'node:crypto';
import { because, owedGoods, refuse, refuseField, type ItemQuantity, type Refusal } from '@floodgate/contracts';
import { isoTime, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { Refused } from '../../common/refused.js';
import { shopPaymentId } from '../../payment/money-records/outside-money.store.js';
import { undoShopDelivery } from '../../purchase/order/goods-with-shop.js';
import { standingOuts } from '../../purchase/order/order-lines.js';
import { addMoves, readOrderLinesOf, undoParcels } from '../../purchase/order/order-lines.store.js';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { publicState } from '../../purchase/order/order-transitions.js';
import { PurchaseService } from '../../purchase/place-order/purchase.service.js';

/** The steps of handing goods over. Call each under the lane's lock. */
@Injectable()
export class HandOverOrder {
  constructor(
    private readonly purchaseService: PurchaseService,
    private readonly orders: OrderStore,
    private readonly announcer: OrderAnnouncer,
    private readonly acts: AdminActs,
  ) {}

  /**
   * Replaces an unpaid order by one without the missing units, because an order never changes its amount.
   * @throws Refused if the rest cannot be sold
   */
  async shorten(tx: Transaction, order: OrderRow, missing: readonly ItemQuantity[]): Promise<OrderRow | Refusal> {
    const error = errorOf(order, missing);
    if (error) return error;
    const rid = `${order.saleId}.${randomBytes(16).toString('base64url')}`;
    const shorter = await this.purchaseService.shorten(tx, order, rid, missing);
    if (shorter && shorter.state !== 'CLOSED') return shorter;
    throw new Refused(refuse('INSUFFICIENT_STOCK', 'other-units-gone'));
  }

  /** Connects the two orders, as after a late payment: `replacedBy` and `replaces`. */
  async link(tx: Transaction, before: OrderRow, { saleId, rid }: OrderRow, paymentId: string): Promise<void> {
    await tx.query(
      `INSERT INTO reacquisition (payment_id, sale_id, rid, new_rid, state) VALUES ($1, $2, $3, $4, 'REACQUIRED')`,
      [paymentId, saleId, before.rid, rid],
    );
  }

  /** The order that has replaced this one, or null. */
  async replacementOf(tx: Transaction, { saleId, rid }: OrderRow): Promise<OrderRow | null> {
    const [row] = await tx.query<{ newRid: string }>(
      `SELECT new_rid AS "newRid" FROM reacquisition WHERE sale_id = $1 AND rid = $2 AND state = 'REACQUIRED'
       UNION SELECT cause_id FROM move WHERE sale_id = $1 AND rid = $2 AND cause = 'missing' AND cause_id IS NOT NULL`,
      [saleId, rid],
    );
    return row ? this.orders.lock(tx, row.newRid) : null;
  }

  /** When the goods were handed over, or null. Refuses another till: one whose receipt is not that of the hand-over. */
  async handedOverAt(tx: Transaction, order: OrderRow, receipt: string): Promise<string | Refusal | null> {
    const { moves } = await readOrderLinesOf(tx, order);
    const move = standingOuts(moves).find(({ cause }) => cause === 'receipt');
    if (!move) return null;
    const handedOverAt = isoTime(move.atMs);
    if (move.causeId === receipt || (move.number === 0 && (await this.wasPaidWith(tx, order, receipt))))
      return handedOverAt;
    const cause = because('handed-over-already', { at: handedOverAt });
    return refuse('INVALID_TRANSITION', cause, { state: 'FULFILLED', handedOverAt });
  }

  /** Records that the goods leave. At a pickup this comes before the payment is handled, so that a second till is refused. */
  async takeOut(tx: Transaction, accountId: string, order: OrderRow, receipt: string): Promise<Refusal | null> {
    const { saleId, rid, state } = order;
    const before = await readOrderLinesOf(tx, order);
    if (state === 'PAID' && before.lines.some(({ kind }) => kind === 'voucher'))
      return refuse('INVALID_TRANSITION', 'order-has-only-codes', { state });
    const goods = before.lines.filter(({ kind }) => kind === 'goods');
    if (goods.length > 0 && goods.every(({ ordered, dropped, refunded = 0 }) => Math.max(dropped, refunded) >= ordered))
      return refuse('INVALID_TRANSITION', 'goods-refunded', {
        state,
      });
    // The goods may have come to the counter in a parcel. From now on, undoing that parcel takes nothing back.
    await addMoves(tx, saleId, [...undoParcels(rid, before.moves), ...undoShopDelivery(rid, before.moves)]);
    const items = state === 'PENDING' ? order.items : owedGoods((await readOrderLinesOf(tx, order)).lines);
    await addMoves(tx, saleId, [{ rid, kind: 'out', cause: 'receipt', causeId: receipt, items }]);
    // An order with codes is FULFILLED already, so only its lines change.
    if (state !== 'FULFILLED' || items.length === 0) return null;
    await this.announcer.changed(tx, [order]);
    await this.noteAct(tx, accountId, order);
    return null;
  }

  /** PAID → FULFILLED. Repeated, it changes nothing. */
  async fulfil(tx: Transaction, accountId: string, order: OrderRow): Promise<OrderRow | Refusal> {
    if (order.state === 'FULFILLED') return order;
    if (order.state !== 'PAID') return notPaid(order);
    const [handedOver] = await this.orders.fulfil(tx, order.saleId, [order.rid]);
    await this.announcer.sync(tx, [handedOver!]);
    await this.announcer.notify(tx, [handedOver!], { handedOver: true });
    await this.noteAct(tx, accountId, order);
    return handedOver!;
  }

  private async noteAct(tx: Transaction, accountId: string, { rid, state }: OrderRow): Promise<void> {
    const act = { accountId, action: 'hand-over-order', subject: rid };
    await this.acts.note(tx, { ...act, before: { state }, after: { state: 'FULFILLED' } });
  }

  /** An earlier release has stored the receipt only with the payment. */
  private async wasPaidWith(tx: Transaction, { rid }: OrderRow, receipt: string): Promise<boolean> {
    return (await tx.query('SELECT FROM payment WHERE payment_id = $1', [shopPaymentId(rid, receipt)])).length > 0;
  }
}

export function notPaid({ state, payBy }: OrderRow): Refusal {
  if (state === 'REFUNDING') return refuse('INVALID_TRANSITION', 'order-refunding', { state });
  const cause = state === 'CLOSED' || state === 'CLOSING' ? 'order-ended' : 'order-not-paid';
  return refuse('INVALID_TRANSITION', cause, { state: publicState(state, payBy) });
}

function errorOf({ items }: OrderRow, missing: readonly ItemQuantity[]): Refusal | null {
  for (const [index, { itemId, quantity }] of missing.entries()) {
    const ordered = items.find((item) => item.itemId === itemId)?.quantity ?? 0;
    const isTwice = missing.findIndex((item) => item.itemId === itemId) < index;
    if (quantity <= ordered && !isTwice) continue;
    const reason = isTwice ? 'missing-item-listed-twice' : 'more-missing-than-ordered';
    return refuseField(`/missing/${index}`, because(reason, { ordered, itemId }));
  }
  const sum = (all: readonly ItemQuantity[]): number => all.reduce((total, { quantity }) => total + quantity, 0);
  return sum(missing) < sum(items) ? null : refuseField('/missing', 'nothing-left-to-hand-over');
}
