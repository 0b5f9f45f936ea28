import { Injectable } from '@nestjs/common';
import { memberHash, memberHashes, packHashes, personKeyInSale } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import type { Sale } from '../sale/sale.js';

/** Members per page. A message with this many has about 400 KB. */
const pageMax = 40_000;

@Injectable()
export class AudienceMembers {
  constructor(private readonly database: Database) {}

  /** @returns the number of new members */
  async add(tx: Transaction, sale: Sale, accounts: readonly string[]): Promise<number> {
    if (accounts.length === 0) return 0;
    const [row] = await tx.query<{ added: number }>(
      `WITH added AS (INSERT INTO audience_member (sale_id, hash) SELECT $1, unnest($2::bigint[]) ON CONFLICT DO NOTHING RETURNING 1)
       SELECT count(*)::int AS added FROM added`,
      [sale.id, accounts.map((account) => memberHash(sale, account))],
    );
    return row?.added ?? 0;
  }

  /**
   * Applies a merchant's change of the field `audience.accounts`. Codes, and accounts from uploaded lists, stay until the whole audience is
   * removed.
   * @param before the audience before the change
   */
  async change(tx: Transaction, sale: Sale, before: Sale['audience']): Promise<void> {
    if (!sale.audience) return this.remove(tx, sale.id);
    const { accounts } = sale.audience;
    const personOf = (account: string): string => personKeyInSale(sale, account);
    if (sale.approvedBy !== null) {
      const known = new Set(before?.accounts.map(personOf));
      await this.grow(
        tx,
        sale,
        accounts.filter((account) => !known.has(personOf(account))),
      );
      return;
    }
    const now = new Set(accounts.map(personOf));
    const gone = before?.accounts.filter((account) => !now.has(personOf(account))) ?? [];
    if (gone.length > 0)
      await tx.query('DELETE FROM audience_member WHERE sale_id = $1 AND hash = ANY($2::bigint[])', [
        sale.id,
        gone.flatMap((account) => memberHashes(sale, account)),
      ]);
    await this.add(tx, sale, accounts);
  }

  /**
   * Adds accounts. After the approval, they are added as if they had joined with a code: gateways ask for these, but load the members only
   * once. @returns the number of new accounts
   */
  async grow(tx: Transaction, sale: Sale, accounts: readonly string[]): Promise<number> {
    if (sale.approvedBy === null) return this.add(tx, sale, accounts);
    // Guests are numbered in the order of the commits: see `AudienceController.join`.
    await tx.query("SELECT pg_advisory_xact_lock(hashtextextended('guests of ' || $1, 0))", [sale.id]);
    const rows = await tx.query(
      `INSERT INTO audience_guest (sale_id, hash) SELECT $1, hash FROM unnest($2::bigint[]) AS hash
       WHERE NOT EXISTS (SELECT FROM audience_member m WHERE m.sale_id = $1 AND m.hash = hash.hash) ON CONFLICT DO NOTHING RETURNING 1`,
      [sale.id, accounts.map((account) => memberHash(sale, account))],
    );
    return rows.length;
  }

  /** Removes the accounts and codes of a sale that was never approved, so it has no guests yet. */
  async remove(tx: Transaction, saleId: string): Promise<void> {
    await tx.query('DELETE FROM audience_member WHERE sale_id = $1', [saleId]);
    await tx.query('DELETE FROM audience_code WHERE sale_id = $1', [saleId]);
  }

  async count(saleId: string): Promise<{ accounts: number; codes: number }> {
    const [row] = await this.database.query<{ accounts: number; codes: number }>(
      `SELECT (SELECT count(*)::int FROM audience_member WHERE sale_id = $1) AS accounts,
         (SELECT count(*)::int FROM audience_code WHERE sale_id = $1) AS codes`,
      [saleId],
    );
    return row!;
  }

  /** The accounts that came after the approval, and those of them that have used a code. */
  async countGuests(saleId: string): Promise<{ guests: number; joined: number }> {
    const [row] = await this.database.query<{ guests: number; joined: number }>(
      `SELECT (SELECT count(*)::int FROM audience_guest WHERE sale_id = $1) AS guests,
         (SELECT coalesce(sum(used), 0)::int FROM audience_code WHERE sale_id = $1) AS joined`,
      [saleId],
    );
    return row!;
  }

  /** Whether the audience has neither members nor codes, so that no account may buy. */
  async isEmpty(saleId: string): Promise<boolean> {
    const rows = await this.database.query(
      'SELECT 1 FROM audience_member WHERE sale_id = $1 UNION ALL SELECT 1 FROM audience_code WHERE sale_id = $1 LIMIT 1',
      [saleId],
    );
    return rows.length === 0;
  }

  /** @param after the last hash of the previous page, -1 for the first page */
  async page(saleId: string, after: number): Promise<{ hashes: string; next: number | null }> {
    const rows = await this.database.query<{ hash: number }>(
      'SELECT hash FROM audience_member WHERE sale_id = $1 AND hash > $2 ORDER BY hash LIMIT $3',
      [saleId, after, pageMax],
    );
    return {
      hashes: packHashes(rows.map(({ hash }) => hash)),
      next: rows.length === pageMax ? rows.at(-1)!.hash : null,
    };
  }
}
