import type { ItemQuantity } from '@floodgate/contracts';
import { Database, leaseSql, stateIs, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** The codes that a paid order must get. */
export interface CodeClaim {
  saleId: string;
  rid: string;
  items: ItemQuantity[];
  /** Attempts, including this one. */
  attempts: number;
}

/** Stores which codes paid orders must get. */
@Injectable()
export class CodeClaimStore {
  constructor(private readonly database: Database) {}

  async add(tx: Transaction, saleId: string, claims: readonly Pick<CodeClaim, 'rid' | 'items'>[]): Promise<void> {
    if (claims.length === 0) return;
    await tx.query({
      name: 'code-claim-add',
      text: `INSERT INTO code_claim (sale_id, rid, items) SELECT $1, c.rid, c.items::jsonb
        FROM unnest($2::text[], $3::text[]) AS c (rid, items) ON CONFLICT DO NOTHING`,
      values: [saleId, texts(claims.map(({ rid }) => rid)), texts(claims.map(({ items }) => JSON.stringify(items)))],
    });
  }

  /** Due claims, each leased for `leaseSeconds`, so that two issuers share the work. */
  async takeDue(limit: number, leaseSeconds: number): Promise<CodeClaim[]> {
    return this.database.query<CodeClaim>({
      name: 'code-claim-take',
      text: leaseSql({
        table: 'code_claim',
        key: ['sale_id', 'rid'],
        due: `state = 'WAITING' AND next_attempt_at <= statement_timestamp()`,
        orderBy: 'next_attempt_at',
        limit: '$1',
        set: 'attempts = attempts + 1, next_attempt_at = clock_timestamp() + make_interval(secs => $2)',
        returning: 't.sale_id AS "saleId", t.rid, items, attempts',
      }),
      values: [limit, leaseSeconds],
    });
  }

  async putOff(saleId: string, claims: readonly CodeClaim[], delaySeconds: number): Promise<void> {
    await this.database.query({
      name: 'code-claim-put-off',
      text: `UPDATE code_claim SET next_attempt_at = clock_timestamp() + make_interval(secs => $3), updated_at = clock_timestamp()
        WHERE sale_id = $1 AND rid = ANY($2) AND ${stateIs('state', 'WAITING')}`,
      values: [saleId, texts(claims.map(({ rid }) => rid)), delaySeconds],
    });
  }

  async end(
    tx: Transaction,
    saleId: string,
    rids: readonly string[],
    state: 'ISSUED' | 'SHORT' | 'VOID',
  ): Promise<void> {
    if (rids.length === 0) return;
    await tx.query({
      name: 'code-claim-end',
      text: 'UPDATE code_claim SET state = $3, updated_at = clock_timestamp() WHERE sale_id = $1 AND rid = ANY($2)',
      values: [saleId, texts(rids), state],
    });
  }

  /** Number of waiting claims, and the age of the oldest in seconds. */
  async waiting(): Promise<{ count: number; oldestSeconds: number }> {
    const [row] = await this.database.query<{ count: number; oldestSeconds: number }>({
      name: 'code-claim-waiting',
      text: `SELECT count(*)::int AS count,
          coalesce(extract(epoch FROM clock_timestamp() - min(created_at)), 0)::float8 AS "oldestSeconds"
        FROM code_claim WHERE state = 'WAITING'`,
      values: [],
    });
    return row!;
  }
}
