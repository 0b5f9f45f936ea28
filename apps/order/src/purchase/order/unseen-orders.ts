import { texts, type Database, type Transaction } from '@floodgate/platform';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import { countedIn, type CountedOrder } from './abandoned.js';
import type { OrderRow } from './order-row.js';
import { causeOf } from './order-transitions.js';

/*
 * An order that the queue placed does not count as hoarding if it expires before its buyer has read it or started to pay. This holds once
 * per person and sale: otherwise a script that enters again and again without ever looking could hold units for the whole sale.
 */

/** Starts to watch whether these winners see their orders. Only needed in a sale with a limit of unpaid reservations. */
export async function watchOrders(
  tx: Transaction,
  { saleId, unpaidMax }: SaleCopy,
  winners: readonly { pseudonym: string | null; rid: string }[],
): Promise<void> {
  if (unpaidMax === null || winners.length === 0) return;
  await tx.query(
    `INSERT INTO unseen_order AS known (sale_id, pseudonym, rid) SELECT $1, * FROM unnest($2::text[], $3::text[])
     ON CONFLICT (pseudonym, sale_id) DO UPDATE SET rid = excluded.rid WHERE NOT known.is_forgiven`,
    [saleId, texts(winners.map(({ pseudonym }) => pseudonym)), texts(winners.map(({ rid }) => rid))],
  );
}

/** Notes that buyers have read these orders. Direct orders have no `offeredAt`, so they cost no statement. */
export function noteOrdersSeen(database: Database, orders: readonly OrderRow[]): Promise<void> {
  const open = orders.filter(
    ({ offeredAt, state, amount }) => offeredAt !== null && (state === 'PENDING' || (state === 'PAID' && amount === 0)),
  );
  return noteSeen(
    database,
    open.map(({ rid }) => rid),
  );
}

/** The same for entries, which name their order once they have won. */
export async function noteEntriesSeen(
  database: Database,
  sale: SaleCopy | null,
  entries: readonly { rid: string | null }[],
): Promise<void> {
  if (sale?.unpaidMax)
    await noteSeen(
      database,
      entries.flatMap(({ rid }) => rid ?? []),
    );
}

/** Forgives those of these just closed orders that expired unseen, and returns all of them as Redis has to count them. */
export async function forgiveUnseen(
  tx: Transaction,
  sale: SaleCopy,
  closed: readonly OrderRow[],
): Promise<readonly CountedOrder[]> {
  const counted = countedIn(sale, closed);
  const expired = sale.hasQueue && sale.unpaidMax !== null ? closed.filter(hasExpired) : [];
  if (expired.length === 0) return counted;
  const rows = await tx.query<{ rid: string }>(
    `WITH missed AS (
       UPDATE unseen_order u SET is_forgiven = true
       WHERE rid = ANY($1) AND NOT EXISTS (SELECT FROM payment p WHERE p.sale_id = u.sale_id AND p.rid = u.rid OFFSET 0)
       RETURNING sale_id, rid),
     stored AS (INSERT INTO forgiven_order (sale_id, rid) SELECT * FROM missed ON CONFLICT DO NOTHING)
     SELECT rid FROM missed`,
    [texts(expired.map(({ rid }) => rid))],
  );
  const forgiven = new Set(rows.map(({ rid }) => rid));
  return counted.map((order) => (forgiven.has(order.rid) ? { ...order, isCounted: false } : order));
}

const hasExpired = (order: OrderRow): boolean =>
  causeOf(order) === 'payment-timeout' || causeOf(order) === 'not-collected';

/** Skips locked rows, so that a read never waits for an order that is being closed. */
async function noteSeen(database: Database, rids: readonly string[]): Promise<void> {
  if (rids.length === 0) return;
  await database.query(
    {
      name: 'orders-seen',
      text: `DELETE FROM unseen_order WHERE ctid = ANY (ARRAY(
       SELECT ctid FROM unseen_order WHERE rid = ANY($1) AND NOT is_forgiven FOR UPDATE SKIP LOCKED))`,
    },
    [texts(rids)],
  );
}
