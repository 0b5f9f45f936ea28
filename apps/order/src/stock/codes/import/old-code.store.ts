import { numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { KnownCode } from './merchant-code.store.js';

/**
 * Codes that were stored before they had to be unique per merchant. One text may be in several pools. They are in the
 * table `code` itself; `ONLY` leaves out the table that inherits from it.
 */
@Injectable()
export class OldCodeStore {
  /** The merchant's pools with such codes. */
  async pools(tx: Transaction, merchantId: string): Promise<number[]> {
    const rows = await tx.query<{ poolId: number }>({
      name: 'old-code-pools',
      text: `SELECT p.pool_id AS "poolId" FROM code_pool p LEFT JOIN code_merchant m USING (merchant_no) LEFT JOIN sale s USING (sale_id)
        WHERE p.has_old_codes AND coalesce(m.merchant_id, s.merchant_id) = $1`,
      values: [merchantId],
    });
    return rows.map(({ poolId }) => poolId);
  }

  async find(tx: Transaction, poolIds: readonly number[], fingerprints: readonly string[]): Promise<KnownCode[]> {
    if (poolIds.length === 0 || fingerprints.length === 0) return [];
    return tx.query<KnownCode>({
      name: 'old-code-find',
      text: `SELECT w.fingerprint, p.pool_id AS "poolId" FROM unnest($1::int[]) AS p (pool_id)
        CROSS JOIN unnest($2::text[]) AS w (fingerprint)
        JOIN ONLY code c ON c.pool_id = p.pool_id AND c.fingerprint = decode(w.fingerprint, 'hex')`,
      values: [numbers(poolIds), texts(fingerprints)],
    });
  }

  /**
   * Deletes newly issued old codes whose text another code of the merchant has too: a code that is not old, or an old
   * one that a buyer has. Locks the merchant's codes, so that two orders cannot get the same text at the same moment.
   * @returns the ids of the deleted codes
   */
  async dropRepeated(tx: Transaction, codeIds: readonly number[]): Promise<number[]> {
    if (codeIds.length === 0) return [];
    const merchants = await tx.query<{ merchantId: string; codeIds: number[] }>(
      `SELECT coalesce(m.merchant_id, s.merchant_id) AS "merchantId", array_agg(c.code_id::float8) AS "codeIds"
       FROM ONLY code c JOIN code_pool p USING (pool_id) LEFT JOIN code_merchant m USING (merchant_no) LEFT JOIN sale s USING (sale_id)
       WHERE c.code_id = ANY($1::bigint[]) GROUP BY 1 ORDER BY 1`,
      [numbers(codeIds)],
    );
    const dropped: number[] = [];
    for (const { merchantId, codeIds: own } of merchants) {
      if (merchantId === null) continue;
      await tx.query("SELECT pg_advisory_xact_lock(hashtextextended('codes of ' || $1, 0))", [merchantId]);
      const rows = await tx.query<{ codeId: number }>(
        `DELETE FROM ONLY code c WHERE c.code_id = ANY($1::bigint[]) AND (
           EXISTS (SELECT FROM merchant_code n JOIN code_merchant m USING (merchant_no)
             WHERE m.merchant_id = $2 AND n.fingerprint = c.fingerprint)
           OR EXISTS (SELECT FROM ONLY code o WHERE o.pool_id = ANY($3::int[]) AND o.fingerprint = c.fingerprint AND o.owner IS NOT NULL
             AND o.code_id <> c.code_id AND NOT (o.code_id = ANY($1::bigint[]) AND o.code_id > c.code_id)))
         RETURNING c.code_id::float8 AS "codeId"`,
        [numbers(own), merchantId, numbers(await this.pools(tx, merchantId))],
      );
      dropped.push(...rows.map(({ codeId }) => codeId));
    }
    return dropped;
  }
}
