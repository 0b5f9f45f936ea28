import { texts, type Database, type Transaction } from '@floodgate/platform';
import { isFreeWin } from '../order/free-wins.js';
import type { OrderRow } from '../order/order-row.js';

/*
 * The codes of a declined order go to the next buyer only if nobody has seen them. Earlier releases kept no record of that, so
 * the codes of an order without a `watched` event count as seen.
 */

export async function watchCodes(tx: Transaction, orders: readonly OrderRow[]): Promise<void> {
  const rids = orders.filter(isFreeWin).map(({ rid }) => rid);
  if (rids.length === 0) return;
  await tx.query(`INSERT INTO code_event (event, actor, owner) SELECT 'watched', 'system', unnest($1::text[])`, [
    texts(rids),
  ]);
}

/** Call it before reading the codes. It waits for a decline in progress, after which the order has none. */
export async function noteCodesShown(from: Transaction | Database, order: OrderRow): Promise<void> {
  if (!isFreeWin(order)) return;
  await from.query(
    `INSERT INTO code_event (event, actor, owner) SELECT 'shown', 'system', rid FROM orders o
     WHERE sale_id = $1 AND rid = $2 AND NOT EXISTS (SELECT FROM code_event WHERE owner = o.rid AND event = 'shown') FOR SHARE`,
    [order.saleId, order.rid],
  );
}

/** Whether the buyer may be relying on a code of this order. Lock the order before acting on the result. */
export async function hasSeenCodes(from: Transaction | Database, order: OrderRow): Promise<boolean> {
  const codes = await from.query('SELECT FROM code WHERE owner = $1 LIMIT 1', [order.rid]);
  return codes.length > 0 && !(await areCodesUnseen(from, order));
}

/** Lock the order before acting on the result. */
export async function areCodesUnseen(from: Transaction | Database, { rid }: OrderRow): Promise<boolean> {
  const events = await from.query<{ event: string }>('SELECT event FROM code_event WHERE owner = $1', [rid]);
  return events.some(({ event }) => event === 'watched') && !events.some(({ event }) => event === 'shown');
}
