import { owedGoods, type ItemQuantity } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { CodeOwnerStore } from '../codes/code-owner.store.js';
import { addMoves, readLinesOf, type NewMove } from '../order/lines.store.js';
import { OrderAnnouncer } from '../order/order.announcer.js';
import type { OrderRow } from '../order/order.row.js';
import { OrderStore } from '../order/order.store.js';
import { OrderEnding } from './order-ending.js';

/** Takes units out of a paid order: they are no longer packed, and their codes are no longer valid. */
@Injectable()
export class DropUnits {
  constructor(
    private readonly codes: CodeOwnerStore,
    private readonly announcer: OrderAnnouncer,
    private readonly orders: OrderStore,
    readonly ending: OrderEnding,
  ) {}

  /** The order must be locked. Units that are still owed are dropped first. */
  async drop(
    tx: Transaction,
    order: OrderRow,
    items: readonly ItemQuantity[],
    why: Pick<NewMove, 'cause' | 'causeId'>,
  ): Promise<void> {
    if (items.length === 0) return;
    await addMoves(tx, order.saleId, [{ rid: order.rid, kind: 'dropped', items, ...why }]);
    await this.burnSpareCodes(tx, order);
    await this.announcer.changed(tx, [order]);
  }

  /** Staff give up the goods that an order still owes, without a refund. Returns these goods. */
  async dropOwedGoods(tx: Transaction, rid: string): Promise<ItemQuantity[]> {
    const order = await this.orders.lock(tx, rid);
    if (!order) return [];
    const items = owedGoods((await readLinesOf(tx, order)).lines);
    await this.drop(tx, order, items, { cause: 'missing' });
    return items;
  }

  /** Burns unused codes, beginning with the last, until the buyer has one for each unit that is owed. */
  private async burnSpareCodes(tx: Transaction, order: OrderRow): Promise<void> {
    const { lines } = await readLinesOf(tx, order);
    const unused = (await this.codes.ofOwners(tx, [order.rid])).filter(({ state }) => state === 'ISSUED');
    const spare = lines.flatMap(({ itemId, owed }) => unused.filter((code) => code.itemId === itemId).slice(owed));
    if (spare.length === 0) return;
    const codeIds = spare.map(({ codeId }) => codeId);
    await this.codes.burn(tx, codeIds);
    await this.codes.record(tx, 'burned', { actor: 'system', owner: order.rid, reason: 'refunded', codeIds });
  }
}
