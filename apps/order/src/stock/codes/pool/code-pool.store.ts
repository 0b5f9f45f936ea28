import type { CodePlace, CodePoolView } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

export interface CodePool {
  poolId: number;
  merchantNo: number;
}

export interface ChunkResult {
  added: number;
  duplicates: number;
  places: CodePlace[];
}

/** Imported codes, by sale and item. */
@Injectable()
export class CodePoolStore {
  constructor(private readonly database: Database) {}

  /** Creates the pool if there is none. The caller passes the merchant, because this service does not have drafts. */
  async open(tx: Transaction, saleId: string, itemId: string, merchantId: string): Promise<CodePool> {
    const known = await this.find(tx, saleId, itemId);
    if (known) return known;
    await tx.query('INSERT INTO code_merchant (merchant_id) VALUES ($1) ON CONFLICT DO NOTHING', [merchantId]);
    await tx.query(
      `INSERT INTO code_pool (sale_id, item_id, merchant_no) SELECT $1, $2, merchant_no FROM code_merchant WHERE merchant_id = $3
       ON CONFLICT (sale_id, item_id) DO UPDATE SET merchant_no = excluded.merchant_no WHERE code_pool.merchant_no IS NULL`,
      [saleId, itemId, merchantId],
    );
    return (await this.find(tx, saleId, itemId))!;
  }

  /** Null if there is no pool, or if only older versions have written to it. */
  async find(from: Transaction | Database, saleId: string, itemId: string): Promise<CodePool | null> {
    const [row] = await from.query<CodePool>({
      name: 'code-pool-find',
      text: `SELECT pool_id AS "poolId", merchant_no AS "merchantNo" FROM code_pool WHERE sale_id = $1 AND item_id = $2
          AND merchant_no IS NOT NULL`,
      values: [saleId, itemId],
    });
    return row ?? null;
  }

  /**
   * Records that this transaction writes a chunk, and returns null. If the chunk was written before, returns the first
   * answer. If another transaction is writing the chunk, waits for its end.
   */
  async beginChunk(
    tx: Transaction,
    chunk: { importId: string; chunk: number; poolId: number; actor: string },
  ): Promise<ChunkResult | null> {
    const begun = await tx.query(
      'INSERT INTO code_import_chunk (import_id, chunk, pool_id, actor) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING RETURNING chunk',
      [chunk.importId, chunk.chunk, chunk.poolId, chunk.actor],
    );
    if (begun.length > 0) return null;
    const [known] = await tx.query<ChunkResult>(
      'SELECT added, duplicates, places FROM code_import_chunk WHERE import_id = $1 AND chunk = $2',
      [chunk.importId, chunk.chunk],
    );
    return known!;
  }

  async endChunk(tx: Transaction, importId: string, chunk: number, result: ChunkResult): Promise<void> {
    await tx.query(
      'UPDATE code_import_chunk SET added = $3, duplicates = $4, places = $5 WHERE import_id = $1 AND chunk = $2',
      [importId, chunk, result.added, result.duplicates, JSON.stringify(result.places)],
    );
  }

  async setPolicy(tx: Transaction, poolId: number, onRefund: CodePoolView['onRefund']): Promise<void> {
    await tx.query('UPDATE code_pool SET on_refund = $2 WHERE pool_id = $1', [poolId, onRefund]);
  }

  /** Counts the item's codes by state; zeros if nothing was imported. */
  async view(saleId: string, itemId: string, from: Transaction | Database = this.database): Promise<CodePoolView> {
    const [row] = await from.query<Omit<CodePoolView, 'saleId' | 'itemId'>>(
      `SELECT p.on_refund AS "onRefund", count(c.code_id)::int AS total, count(*) FILTER (WHERE c.state = 'FREE')::int AS free,
         count(*) FILTER (WHERE c.state = 'ISSUED')::int AS issued, count(*) FILTER (WHERE c.state = 'REDEEMED')::int AS redeemed,
         count(*) FILTER (WHERE c.state = 'BURNED')::int AS burned
       FROM code_pool p LEFT JOIN code c USING (pool_id) WHERE p.sale_id = $1 AND p.item_id = $2 GROUP BY p.pool_id`,
      [saleId, itemId],
    );
    return { saleId, itemId, ...(row ?? { total: 0, free: 0, issued: 0, redeemed: 0, burned: 0, onRefund: 'burn' }) };
  }

  /** Codes per item of a sale, without burned ones. */
  async usable(saleId: string): Promise<{ itemId: string; codes: number }[]> {
    return this.database.query(
      `SELECT item_id AS "itemId", count(*)::int AS codes FROM code_pool JOIN code USING (pool_id)
       WHERE sale_id = $1 AND state <> 'BURNED' GROUP BY item_id`,
      [saleId],
    );
  }

  /** Ids of free codes after `after`, in ascending order. */
  async freePage(saleId: string, itemId: string, after: number, limit: number): Promise<number[]> {
    const rows = await this.database.transaction(async (tx) => {
      // Postgres underestimates a pool that was just imported, and would sort all of it for each page.
      await tx.query('SET LOCAL enable_sort = off');
      // `= ANY` keeps the pool in the sort key, so only the pool's index has this order.
      return tx.query<{ codeId: number }>(
        `SELECT code_id::float8 AS "codeId" FROM code WHERE state = 'FREE' AND code_id > $3
           AND pool_id = ANY (ARRAY(SELECT pool_id FROM code_pool WHERE sale_id = $1 AND item_id = $2))
         ORDER BY pool_id, code_id LIMIT $4`,
        [saleId, itemId, after, limit],
      );
    });
    return rows.map((row) => row.codeId);
  }

  /** Number of free codes of an item, counted up to `most`. */
  async countFree(from: Transaction | Database, saleId: string, itemId: string, most: number): Promise<number> {
    const [row] = await from.query<{ free: number }>({
      name: 'code-count-free',
      text: `SELECT count(*)::int AS free FROM (SELECT FROM code c JOIN code_pool p USING (pool_id)
        WHERE p.sale_id = $1 AND p.item_id = $2 AND c.state = 'FREE' LIMIT $3) AS found`,
      values: [saleId, itemId, most],
    });
    return row!.free;
  }
}
