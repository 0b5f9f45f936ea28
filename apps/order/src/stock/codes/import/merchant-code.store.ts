import { numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { SealedCode } from '../pool/code-cipher.js';
import type { CodePool } from '../pool/code-pool.store.js';

/** Where a fingerprint was found. */
export interface KnownCode {
  fingerprint: string;
  poolId: number;
}

/** The place of a pool, as merchants know it. */
export interface PoolPlace {
  poolId: number;
  saleId: string;
  itemId: string;
  /** Null until this service has the sale. */
  skuId: string | null;
}

/** Codes by merchant: a merchant has each code once, for one item of one sale. */
@Injectable()
export class MerchantCodeStore {
  /**
   * Adds codes that the merchant does not have. They are sorted by fingerprint, so that two imports of the same codes
   * wait for each other instead of deadlocking. Most chunks contain only new codes, so repeated ones are looked for
   * only after a comparison of the counts.
   * @returns the fingerprints of the codes that the merchant has already
   */
  async add(tx: Transaction, { poolId, merchantNo }: CodePool, codes: readonly SealedCode[]): Promise<string[]> {
    if (codes.length === 0) return [];
    const sorted = codes.toSorted((a, b) => (a.fingerprint < b.fingerprint ? -1 : 1));
    const rows = await tx.query<{ fingerprint: string }>({
      name: 'merchant-code-add',
      text: `WITH wanted AS MATERIALIZED (
          SELECT decode(c.fingerprint, 'hex') AS fingerprint, c.key_id, decode(c.sealed, 'hex') AS sealed
          FROM unnest($3::text[], $4::text[], $5::text[]) AS c (fingerprint, key_id, sealed)),
        added AS (INSERT INTO merchant_code (merchant_no, pool_id, fingerprint, key_id, sealed)
          SELECT $1, $2, fingerprint, key_id, sealed FROM wanted ON CONFLICT (merchant_no, fingerprint) DO NOTHING RETURNING fingerprint)
        SELECT encode(fingerprint, 'hex') AS fingerprint FROM (SELECT fingerprint FROM wanted EXCEPT SELECT fingerprint FROM added) AS known
        WHERE (SELECT count(*) FROM added) < cardinality($3)`,
      values: [
        merchantNo,
        poolId,
        texts(sorted.map((code) => code.fingerprint)),
        texts(sorted.map((code) => code.keyId)),
        texts(sorted.map((code) => code.sealed)),
      ],
    });
    return rows.map(({ fingerprint }) => fingerprint);
  }

  async find(tx: Transaction, merchantNo: number, fingerprints: readonly string[]): Promise<KnownCode[]> {
    if (fingerprints.length === 0) return [];
    return tx.query<KnownCode>({
      name: 'merchant-code-find',
      text: `SELECT w.fingerprint, c.pool_id AS "poolId" FROM unnest($2::text[]) AS w (fingerprint)
        JOIN merchant_code c ON c.merchant_no = $1 AND c.fingerprint = decode(w.fingerprint, 'hex')`,
      values: [merchantNo, texts(fingerprints)],
    });
  }

  async placesOf(tx: Transaction, poolIds: readonly number[]): Promise<PoolPlace[]> {
    if (poolIds.length === 0) return [];
    return tx.query<PoolPlace>({
      name: 'code-pool-places',
      text: `SELECT p.pool_id AS "poolId", p.sale_id AS "saleId", p.item_id AS "itemId", i.sku_id AS "skuId"
        FROM code_pool p LEFT JOIN sale_item i USING (sale_id, item_id) WHERE p.pool_id = ANY($1::int[])`,
      values: [numbers(poolIds)],
    });
  }
}
