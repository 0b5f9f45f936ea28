import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { SealedCode } from '../pool/code-cipher.js';
import { MissingCodesStore } from '../pool/missing-codes.store.js';

/**
 * An item's free codes, newest first. Only the pool's index has this order, because `= ANY` keeps the pool in the sort key. By `code_id`
 * alone, Postgres may walk the primary key, past all the codes that have been moved already.
 */
const freeSql = `SELECT code_id FROM code WHERE state = 'FREE'
  AND pool_id = ANY (ARRAY(SELECT pool_id FROM code_pool WHERE sale_id = $1 AND item_id = $2)) ORDER BY pool_id DESC, code_id DESC`;

/** Codes that no buyer has. */
@Injectable()
export class UnsoldCodeStore {
  constructor(
    private readonly database: Database,
    private readonly missing: MissingCodesStore,
  ) {}

  /** Whether the sale is in Redis, which may then have ids of its codes. */
  async isLoaded(saleId: string): Promise<boolean> {
    const rows = await this.database.query('SELECT FROM sale WHERE sale_id = $1 AND armed', [saleId]);
    return rows.length > 0;
  }

  /** Deletes up to `limit` of the codes that a restore has quarantined (quarantine-codes.sql), and returns how many. */
  async dropQuarantined(
    tx: Transaction,
    { saleId, itemId, limit }: { saleId: string; itemId: string; limit: number },
  ): Promise<number> {
    const dropped = await tx.query(
      `DELETE FROM code WHERE code_id = ANY (ARRAY(SELECT c.code_id FROM code c JOIN code_pool p USING (pool_id)
         WHERE p.sale_id = $1 AND p.item_id = $2 AND c.owner = 'restore' LIMIT $3 FOR UPDATE OF c)) RETURNING 1`,
      [saleId, itemId, limit],
    );
    return dropped.length;
  }

  /**
   * Deletes up to `limit` free codes of an item and returns them. Leaves as many as the sale can still need. Takes
   * them from the end of the pool, which Redis dispenses last. If Redis does dispense one of them, the issuer finds
   * that it is gone.
   */
  async take(
    tx: Transaction,
    { saleId, itemId, limit }: { saleId: string; itemId: string; limit: number },
  ): Promise<(SealedCode & { poolId: number })[]> {
    const needed = await this.missing.needed(tx, saleId, itemId);
    // Postgres underestimates a pool that was just imported, and would sort all of it for each part.
    await tx.query('SET LOCAL enable_sort = off');
    const codes = await tx.query<SealedCode & { poolId: number }>(
      `DELETE FROM code WHERE code_id = ANY (ARRAY(${freeSql}
         LIMIT (SELECT greatest(0, count(*) - $3::int) FROM (${freeSql} LIMIT $3::int + $4::bigint) AS free) FOR UPDATE SKIP LOCKED))
       RETURNING pool_id AS "poolId", encode(fingerprint, 'hex') AS fingerprint, key_id AS "keyId", encode(sealed, 'hex') AS sealed`,
      [saleId, itemId, needed, limit],
    );
    await tx.query('SET LOCAL enable_sort = DEFAULT');
    return codes;
  }
}
