import { personKeySql } from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import { entrantOfSql, isAtDomainsSql, isExcludedSql, isInForceSql } from '../../purchase/gate/excluded-sql.js';
import { isUnpaidSql, scanMs } from '../matches-sql.js';

export interface ExcludedOrder {
  rid: string;
  isStuck: boolean;
  exclusionId: string;
}

const isCancellingSql = `x.unpaid_orders IS NOT NULL AND ${isInForceSql('x')}`;

const dueSql = `SELECT DISTINCT sale_id AS "saleId" FROM exclusion x WHERE ${isCancellingSql} AND x.sweep_at <= statement_timestamp()
  AND EXISTS (SELECT FROM sale WHERE sale_id = x.sale_id AND archived_at IS NULL)`;

/** The inner query narrows the orders down first, because a sale can have thousands of exclusions. */
const ordersSql = `SELECT rid, "isStuck", exclusion_id AS "exclusionId" FROM (
    SELECT o.rid, o.state = 'STUCK' AS "isStuck", e.* FROM orders o, LATERAL ${entrantOfSql('o')} AS e
    WHERE o.sale_id = $1 AND ${isUnpaidSql} AND ${isExcludedSql('e', '$1')} OFFSET 0) AS buyer,
  LATERAL (SELECT exclusion_id FROM exclusion x WHERE x.sale_id = $1 AND ${isCancellingSql}
    AND (${isAtDomainsSql('buyer', 'SELECT x.domain')} OR exclusion_id IN (
      SELECT exclusion_id FROM excluded_account WHERE person = ${personKeySql('buyer.account_id')} AND sale_id = $1))
    ORDER BY applied_at LIMIT 1) AS first`;

export async function readDueSales(database: Database): Promise<string[]> {
  const rows = await database.query<{ saleId: string }>({ name: 'exclusion-sweeps-due', text: dueSql });
  return rows.map(({ saleId }) => saleId);
}

/** Late orders become rarer as an exclusion ages, so the pause grows from a second to a minute. */
export async function scheduleNextSweep(database: Database, saleId: string): Promise<void> {
  await database.query(
    `UPDATE exclusion x SET sweep_at = now() + least(greatest((now() - applied_at) / 4, interval '1 second'), interval '1 minute')
     WHERE sale_id = $1 AND ${isCancellingSql}`,
    [saleId],
  );
}

/** Reads all of the sale's unpaid orders, so don't call it under a lock. */
export const readExcludedOrders = (database: Database, saleId: string): Promise<ExcludedOrder[]> =>
  database.transaction((tx) => tx.queryLong<ExcludedOrder>(ordersSql, [saleId], scanMs));

export async function isCancelling(tx: Transaction, exclusionId: string): Promise<boolean> {
  const rows = await tx.query(`SELECT FROM exclusion x WHERE exclusion_id = $1 AND ${isCancellingSql}`, [exclusionId]);
  return rows.length > 0;
}

export async function noteCancelled(tx: Transaction, exclusionId: string, rids: readonly string[]): Promise<void> {
  const sql = 'UPDATE exclusion SET cancelled_rids = cancelled_rids || $2::text[] WHERE exclusion_id = $1';
  await tx.query(sql, [exclusionId, texts(rids)]);
}
