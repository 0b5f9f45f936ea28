import { isRehearsalSql } from '@floodgate/contracts';
import { Database, deleteRows } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

@Injectable()
export class ArchiveStore {
  constructor(private readonly database: Database) {}

  /** Deletes the rehearsals among the sales. The others keep their version, because they themselves are unchanged. */
  async markArchived(saleIds: string[]): Promise<void> {
    await this.database.query(`DELETE FROM sale WHERE id = ANY($1) AND ${isRehearsalSql('id')}`, [saleIds]);
    await this.database.query('UPDATE sale SET archived = true WHERE id = ANY($1) AND NOT archived', [saleIds]);
  }

  /**
   * Deletes the data about buyers of a purged sale. The sale itself stays, but without its secret: with the secret, one
   * could find the accounts behind the pseudonyms in the sale's export.
   */
  async purge(saleId: string, atMs: number): Promise<void> {
    for (const table of ['audience_member', 'audience_guest', 'audience_code', 'abuse'])
      await deleteRows(this.database, table, 'sale_id = $1', [saleId]);
    // Without the orders, no erasure could find the texts about them. Their ids begin with the id of the sale and a dot.
    await deleteRows(this.database, 'audit_text', "subject > $1 || '.' AND subject < $1 || '/'", [saleId]);
    await this.database.query(
      `UPDATE sale SET purged_at = to_timestamp($2 / 1000.0), rid_secret = repeat('0', 64),
         audience = CASE WHEN audience IS NOT NULL THEN audience || '{"accounts": []}' END WHERE id = $1 AND purged_at IS NULL`,
      [saleId, atMs],
    );
  }
}
