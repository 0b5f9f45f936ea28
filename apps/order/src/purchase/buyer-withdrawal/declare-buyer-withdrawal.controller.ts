import { createHash } from 'node:crypto';
import {
  accept,
  because,
  refuse,
  refuseField,
  type ResponseOf,
  type RequestOf,
  type Cause,
  type ItemQuantity,
  type Refusal,
} from '@floodgate/contracts';
import { Answers, Database, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import { findPurge } from '../../stock/sale/sale-purge.js';
import { IdempotencyKeyStore, type KeyScope } from '../idempotency/idempotency-key.store.js';
import { buyerWithdrawalsOf, withdrawableOf } from '../order/buyer-withdrawal.js';
import { isLive } from '../order/order-lines.js';
import { readOrderLinesOf } from '../order/order-lines.store.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import { noSuchOrder, type OrderRow } from '../order/order-row.js';
import { OrderStore } from '../order/order.store.js';
import { publicState } from '../order/order-transitions.js';
import { addWithdrawal } from './buyer-withdrawal.store.js';

interface Declaration {
  rid: string;
  accountId: string;
  key: string;
  /** Null: all units that are neither refunded nor named in an earlier withdrawal. */
  items: ItemQuantity[] | null;
  reason: string | null;
}

/** Records that a buyer withdraws from a purchase, and tells buyer and merchant. It moves no money and no units. */
@Controller()
export class DeclareBuyerWithdrawalController {
  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly keys: IdempotencyKeyStore,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /** Refusals: NOT_FOUND, INVALID_REQUEST, INVALID_TRANSITION, IDEMPOTENCY_KEY_REUSED. */
  @Answers('declareBuyerWithdrawal')
  async declare({
    actor,
    path,
    headers,
    body,
  }: RequestOf<'declareBuyerWithdrawal'>): Promise<ResponseOf<'declareBuyerWithdrawal'>> {
    const request: Declaration = {
      rid: path.id,
      accountId: actor.accountId,
      key: headers['idempotency-key'] ?? '',
      items: body.items ?? null,
      reason: body.reason ?? null,
    };
    const found = await this.orders.find(request.rid, request.accountId);
    if (!found) return noSuchOrder();
    return this.database.transaction(async (tx) => {
      // A purge waits for the lane, and an erasure for the order.
      await lockStock(tx, found.saleId, new Map([[found.lane, []]]));
      const order = await this.orders.lock(tx, found.rid);
      if (order?.accountId !== request.accountId || (await findPurge(tx, found.saleId))) return noSuchOrder();
      const refusal = await this.addOnce(tx, order, request);
      return refusal ?? accept(buyerWithdrawalsOf(order, await readOrderLinesOf(tx, order)));
    });
  }

  private async addOnce(tx: Transaction, order: OrderRow, request: Declaration): Promise<Refusal | null> {
    const { accountId, rid, key, reason } = request;
    const scope: KeyScope = { accountId, route: 'declare-buyer-withdrawal', subject: rid, key };
    const fingerprint = createHash('sha256')
      .update(JSON.stringify([request.items, reason]))
      .digest('base64url');
    const [bound] = await this.keys.findAll(tx, [scope]);
    if (bound && bound.fingerprint === fingerprint) return null;
    if (bound) return refuse('IDEMPOTENCY_KEY_REUSED', 'key-reused');
    const facts = await readOrderLinesOf(tx, order);
    const left = withdrawableOf(order, facts);
    if (!request.items && left.length === 0 && facts.declared.length > 0) return null;
    const items = request.items ?? left;
    const refusal = errorOfOrder(order, left) ?? errorOfItems(order, items, left);
    if (refusal) return refusal;
    const number = facts.declared.length + 1;
    const declaredAtMs = await addWithdrawal(tx, order, { number, items, reason });
    await this.keys.bind(tx, scope, { fingerprint, status: 200, body: { number } });
    await this.announcer.buyerWithdrew(tx, order, { number, items, reason, declaredAtMs });
    return null;
  }
}

function errorOfOrder(order: OrderRow, left: readonly ItemQuantity[]): Refusal | null {
  const refused = (cause: Cause): Refusal =>
    refuse('INVALID_TRANSITION', cause, { state: publicState(order.state, order.payBy) });
  if (order.paidAt === null) return refused('unpaid-order-not-refundable');
  if (!isLive(order)) return refused('order-refunded');
  if (!order.terms) return refused('order-has-no-terms');
  return left.length === 0 ? refused('nothing-left-to-withdraw') : null;
}

function errorOfItems(order: OrderRow, items: readonly ItemQuantity[], left: readonly ItemQuantity[]): Refusal | null {
  for (const [index, { itemId, quantity }] of items.entries()) {
    const isIt = (item: ItemQuantity): boolean => item.itemId === itemId;
    const at = `/items/${index}/itemId`;
    if (!order.items.some(isIt)) return refuseField(at, because('item-not-in-order', { itemId }));
    if (items.findIndex(isIt) < index) return refuseField(at, because('item-listed-twice', { itemId }));
    const remaining = left.find(isIt)?.quantity ?? 0;
    if (quantity > remaining)
      return refuse('INVALID_TRANSITION', because('too-many-withdrawn', { remaining, itemId }), {
        state: publicState(order.state, order.payBy),
        itemId,
        remaining,
      });
  }
  return null;
}
