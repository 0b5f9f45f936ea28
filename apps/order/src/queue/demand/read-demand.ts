import type { View } from '@floodgate/contracts';
import type { Database, Transaction } from '@floodgate/platform';
import { countAskedToAccept } from '../state/entry-sql.js';
import { servedUntilMs, waitlistUntilOf, type QueueSale } from '../state/queue-sales.js';

/** The queue's own counters, and how many entries a price change has affected. */
export async function readDemand(database: Database, sale: QueueSale): Promise<View.Schema<'SaleDemand'>> {
  const nowMs = sale.copy?.readAtMs ?? Date.now();
  return {
    ...(await countWaiting(database, sale.saleId)),
    ...waitlistUntilOf(sale, nowMs),
    askedToAccept: await countUndecided(database, sale, nowMs),
  };
}

/** The entries whose buyers can still accept a new price, which nobody can once the queue has ended. */
export async function countUndecided(from: Database | Transaction, sale: QueueSale, nowMs: number): Promise<number> {
  const hasEnded = sale.state === 'WITHDRAWN' || nowMs >= servedUntilMs(sale);
  return hasEnded ? 0 : countAskedToAccept(from, sale.saleId);
}

export async function countWaiting(
  from: Database | Transaction,
  saleId: string,
): Promise<Pick<View.Schema<'SaleDemand'>, 'waiting' | 'items'>> {
  const counters = await from.query<{ itemId: string; waiting: number }>(countersSql, [saleId]);
  return {
    waiting: counters.find(({ itemId }) => itemId === '')?.waiting ?? 0,
    items: counters.filter(({ itemId }) => itemId !== ''),
  };
}

const countersSql = `SELECT item_id AS "itemId", entries AS waiting FROM queue_demand
  WHERE sale_id = $1 AND block = -1 AND entries > 0 ORDER BY item_id`;
