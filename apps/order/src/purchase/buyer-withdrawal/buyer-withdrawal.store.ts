import { saleOfReservation, type ItemQuantity } from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import { hasOpenBuyerWithdrawalSql } from '../order/order-lines-sql.js';
import type { OrderRow } from '../order/order-row.js';

const foundMax = 10_000;

interface NewWithdrawal {
  number: number;
  items: readonly ItemQuantity[];
  reason: string | null;
}

/** Null: any. */
interface Filter {
  merchantId: string | null;
  saleId: string | null;
  rids?: readonly string[] | null | undefined;
}

/** @returns the time of the withdrawal, in milliseconds */
export async function addWithdrawal(
  tx: Transaction,
  { saleId, rid }: OrderRow,
  { number, items, reason }: NewWithdrawal,
): Promise<number> {
  const [row] = await tx.query<{ at: Date }>(
    `INSERT INTO buyer_withdrawal (sale_id, rid, number, items, reason) VALUES ($1, $2, $3, $4, $5) RETURNING declared_at AS at`,
    [saleId, rid, number, JSON.stringify(items), reason],
  );
  return row!.at.getTime();
}

export async function markResponded(tx: Transaction, { saleId, rid }: OrderRow, number: number): Promise<void> {
  await tx.query(
    'UPDATE buyer_withdrawal SET answered_at = clock_ms() WHERE sale_id = $1 AND rid = $2 AND number = $3',
    [saleId, rid, number],
  );
}

/** The ids of the orders that have an open withdrawal, the oldest withdrawal first. */
export async function findOpenWithdrawals(database: Database, { merchantId, saleId, rids }: Filter): Promise<string[]> {
  const rows = await database.query<{ rid: string }>(
    `SELECT o.rid FROM (
       SELECT sale_id, rid, min(declared_at) AS since FROM buyer_withdrawal JOIN sale s USING (sale_id)
       WHERE answered_at IS NULL AND refunded_at IS NULL AND ($1::text IS NULL OR s.merchant_id = $1) AND ($2::text IS NULL OR sale_id = $2)
         AND ($3::text[] IS NULL OR (sale_id, rid) IN (SELECT * FROM unnest($3::text[], $4::text[]))) GROUP BY 1, 2) AS asked
     JOIN LATERAL (SELECT * FROM orders WHERE sale_id = asked.sale_id AND rid = asked.rid OFFSET 0) AS o ON true
     WHERE ${hasOpenBuyerWithdrawalSql} ORDER BY asked.since LIMIT ${foundMax}`,
    [merchantId, saleId, rids ? texts(rids.map((rid) => saleOfReservation(rid) ?? '')) : null, texts(rids ?? [])],
  );
  return rows.map(({ rid }) => rid);
}
