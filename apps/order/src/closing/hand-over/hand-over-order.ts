import { randomBytes } from 'node:crypto';
import { owedGoods, refuse, refuseField, type ItemQuantity, type Refusal } from '@floodgate/contracts';
import { texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../../audit-log/admin-acts.js';
import { addMoves, readLinesOf, undoParcels } from '../../lines/lines.store.js';
import { OrderAnnouncer } from '../../purchase/order/order.announcer.js';
import type { OrderRow } from '../../purchase/order/order.row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { publicState } from '../../purchase/order/order.transitions.js';
import { Arbiter } from '../../purchase/place-order/arbiter.js';
import { Refused } from '../refused.js';

/** The steps of handing goods over. Call each under the lane's lock. */
@Injectable()
export class HandOverOrder {
  constructor(
    private readonly arbiter: Arbiter,
    private readonly orders: OrderStore,
    private readonly announcer: OrderAnnouncer,
    private readonly acts: AdminActs,
  ) {}

  /**
   * Replaces an unpaid order by one without the missing units, because an order never changes its amount.
   * @throws Refused if the rest cannot be sold
   */
  async shorten(tx: Transaction, order: OrderRow, missing: readonly ItemQuantity[]): Promise<OrderRow | Refusal> {
    const fault = faultOf(order, missing);
    if (fault) return fault;
    const rid = `${order.saleId}.${randomBytes(16).toString('base64url')}`;
    const shorter = await this.arbiter.shorten(tx, order, rid, missing);
    if (shorter && shorter.state !== 'CLOSED') return shorter;
    throw new Refused(refuse('INSUFFICIENT_STOCK', 'The other units of this order are not there any more.'));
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
      `SELECT new_rid AS "newRid" FROM reacquisition WHERE sale_id = $1 AND rid = $2 AND state = 'REACQUIRED'`,
      [saleId, rid],
    );
    return row ? this.orders.lock(tx, row.newRid) : null;
  }

  /** PAID → FULFILLED, for goods. Repeated, it changes nothing. */
  async fulfil(tx: Transaction, accountId: string, order: OrderRow): Promise<OrderRow | Refusal> {
    const { saleId, rid, state } = order;
    if (state === 'FULFILLED') return order;
    if (state !== 'PAID') return notPaid(order);
    if (await this.hasVouchers(tx, order))
      return refuse('INVALID_TRANSITION', 'This order gets its codes by itself.', { state });
    const [handedOver] = await this.orders.fulfil(tx, saleId, [rid]);
    // The goods may have come to the counter in a parcel. From now on, undoing that parcel takes nothing back.
    await addMoves(tx, saleId, undoParcels(rid, (await readLinesOf(tx, order)).moves));
    const items = owedGoods((await readLinesOf(tx, order)).lines);
    await addMoves(tx, saleId, [{ rid, kind: 'out', cause: 'receipt', items }]);
    await this.announcer.sync(tx, [handedOver!]);
    await this.announcer.tell(tx, [handedOver!], { handedOver: true });
    const act = { accountId, action: 'hand-over-order', subject: rid };
    await this.acts.note(tx, { ...act, before: { state }, after: { state: 'FULFILLED' } });
    return handedOver!;
  }

  private async hasVouchers(tx: Transaction, { saleId, items }: OrderRow): Promise<boolean> {
    const rows = await tx.query(
      `SELECT FROM sale_item WHERE sale_id = $1 AND item_id = ANY ($2::text[]) AND kind = 'voucher' LIMIT 1`,
      [saleId, texts(items.map(({ itemId }) => itemId))],
    );
    return rows.length > 0;
  }
}

export function notPaid({ state, payBy }: OrderRow): Refusal {
  if (state === 'REFUNDING')
    return refuse('INVALID_TRANSITION', 'The money of this order is being refunded.', { state });
  const detail = state === 'CLOSED' || state === 'CLOSING' ? 'This order has ended.' : 'This order is not paid.';
  return refuse('INVALID_TRANSITION', detail, { state: publicState(state, payBy) });
}

function faultOf({ items }: OrderRow, missing: readonly ItemQuantity[]): Refusal | null {
  for (const [index, { itemId, quantity }] of missing.entries()) {
    const ordered = items.find((item) => item.itemId === itemId)?.quantity ?? 0;
    const isTwice = missing.findIndex((item) => item.itemId === itemId) < index;
    if (quantity <= ordered && !isTwice) continue;
    const fault = isTwice ? 'is listed twice' : `is more than the ${ordered} that were ordered`;
    return refuseField(`/missing/${index}`, fault, `The order has ${ordered} of ${itemId}.`);
  }
  const sum = (all: readonly ItemQuantity[]): number => all.reduce((total, { quantity }) => total + quantity, 0);
  return sum(missing) < sum(items)
    ? null
    : refuseField('/missing', 'must leave something', 'Nothing is left of this order. Cancel it instead.');
}
