import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { SealedCode } from '../pool/code-cipher.js';
import { CodePoolStore } from '../pool/code-pool.store.js';
import { MissingCodesStore } from '../pool/missing-codes.store.js';

/** Codes that no buyer has. */
@Injectable()
export class UnsoldCodeStore {
  constructor(
    private readonly database: Database,
    private readonly pools: CodePoolStore,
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
    const free = await this.pools.countFree(tx, saleId, itemId, needed + limit);
    if (free <= needed) return [];
    return tx.query(
      `WITH free AS (SELECT c.code_id FROM code c JOIN code_pool p USING (pool_id)
         WHERE p.sale_id = $1 AND p.item_id = $2 AND c.state = 'FREE'
         ORDER BY c.code_id DESC LIMIT $3 FOR UPDATE OF c SKIP LOCKED)
       DELETE FROM code c USING free WHERE c.code_id = free.code_id
       RETURNING c.pool_id AS "poolId", encode(c.fingerprint, 'hex') AS fingerprint, c.key_id AS "keyId",
         encode(c.sealed, 'hex') AS sealed`,
      [saleId, itemId, free - needed],
    );
  }
}
