import { Database, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { CodeCipher } from '../../stock/codes/pool/code-cipher.js';
import { spellingsOf } from '../../stock/codes/pool/code-spellings.js';

/** Finds orders for staff by a code that a buyer quotes. Tills use `CodeFinder`, which accepts only the exact code. */
@Injectable()
export class CodeSearch {
  constructor(
    private readonly database: Database,
    private readonly cipher: CodeCipher,
  ) {}

  /**
   * The orders that own the code. The indexes begin with the merchant or, for old codes, with the pool, so each of them is asked.
   * @param merchantId null: the codes of all merchants
   */
  async owners(text: string, merchantId: string | null): Promise<string[]> {
    const rows = await this.database.query<{ owner: string }>(
      `WITH wanted AS (SELECT array_agg(decode(one, 'hex')) AS fingerprints FROM unnest($2::text[]) AS one)
       SELECT c.owner FROM wanted w, code_merchant m, LATERAL (
         SELECT owner FROM merchant_code WHERE merchant_no = m.merchant_no AND fingerprint = ANY (w.fingerprints) OFFSET 0) AS c
       WHERE ($1::text IS NULL OR m.merchant_id = $1) AND c.owner IS NOT NULL
       UNION
       SELECT c.owner FROM wanted w, code_pool p LEFT JOIN code_merchant m USING (merchant_no) LEFT JOIN sale s USING (sale_id), LATERAL (
         SELECT owner FROM ONLY code WHERE pool_id = p.pool_id AND fingerprint = ANY (w.fingerprints) OFFSET 0) AS c
       WHERE p.has_old_codes AND ($1::text IS NULL OR coalesce(m.merchant_id, s.merchant_id) = $1) AND c.owner IS NOT NULL`,
      [merchantId, texts(spellingsOf(text).map((code) => this.cipher.fingerprint(code)))],
    );
    return rows.map(({ owner }) => owner);
  }
}
