import { owedGoods, type ItemQuantity, type Schema } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { isLive } from '../../../purchase/order/order-lines.js';
import { readOrderLines } from '../../../purchase/order/order-lines.store.js';
import type { OrderRow } from '../../../purchase/order/order-row.js';
import { readHeldOrders } from '../../money-records/held-orders.js';

export interface RefundableOrder {
  rid: string;
  accountId: string;
  goods: ItemQuantity[];
  hasWithdrawal: boolean;
}

export const heldIn = ({ orders }: Schema<'HouseholdReview'>): string[] =>
  orders.filter(({ status }) => status === 'held').map(({ id }) => id);

export type SparedOrder = Schema<'SparedOrder'>;

/** Spares the orders that have ended or are disputed, and those of which anything was shipped, collected or redeemed. */
export async function refundableAmong(
  tx: Transaction,
  orders: readonly OrderRow[],
): Promise<{ refunds: RefundableOrder[]; spared: SparedOrder[] }> {
  const live = orders.filter(isLive);
  const found = await readOrderLines(tx, live);
  const disputed = await readHeldOrders(tx, { rids: live.map(({ rid }) => rid) });
  const refunds: RefundableOrder[] = [];
  const spared = orders
    .filter((order) => !isLive(order))
    .map(({ rid }): SparedOrder => ({ orderId: rid, cause: 'ended' }));
  for (const { rid, accountId } of live) {
    const { lines, declared } = found.get(rid)!;
    const gone = lines.filter(({ out }) => out > 0);
    if (disputed.some((order) => order.rid === rid)) spared.push({ orderId: rid, cause: 'disputed' });
    else if (gone.some(({ kind }) => kind === 'goods')) spared.push({ orderId: rid, cause: 'shipped' });
    else if (gone.length > 0) spared.push({ orderId: rid, cause: 'redeemed' });
    else refunds.push({ rid, accountId, goods: owedGoods(lines), hasWithdrawal: declared.length > 0 });
  }
  return { refunds, spared };
}
