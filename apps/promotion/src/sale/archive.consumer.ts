import { isRehearsalSql } from '@floodgate/contracts';
import { Consume, Database, deleteRows, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';

/** Records which sales are archived, for the list that gateways read, and which are purged. An archived rehearsal is deleted. */
@Controller()
export class ArchiveConsumer {
  constructor(private readonly database: Database) {}

  /** Marks sales as archived. Their version does not change, because the sale itself is unchanged. */
  @Consume('promotion.note-archived')
  async note(deliveries: DeliveryOf<'promotion.note-archived'>[]): Promise<void> {
    const saleIds = deliveries.map(({ body }) => body.saleId);
    await this.database.query(`DELETE FROM sale WHERE id = ANY($1) AND ${isRehearsalSql('id')}`, [saleIds]);
    await this.database.query('UPDATE sale SET archived = true WHERE id = ANY($1) AND NOT archived', [saleIds]);
  }

  /**
   * Deletes the data about buyers of a purged sale. The sale itself stays, but without its secret: with the secret, one could find the
   * accounts behind the pseudonyms in the sale's export.
   */
  @Consume('promotion.forget-sale')
  async forget(deliveries: DeliveryOf<'promotion.forget-sale'>[]): Promise<void> {
    for (const { body } of deliveries) {
      for (const table of ['audience_member', 'audience_guest', 'audience_code', 'abuse'])
        await deleteRows(this.database, table, 'sale_id = $1', [body.saleId]);
      // Without the orders, no erasure could find the texts about them. Their ids begin with the id of the sale and a dot.
      await deleteRows(this.database, 'audit_text', "subject > $1 || '.' AND subject < $1 || '/'", [body.saleId]);
      await this.database.query(
        `UPDATE sale SET purged_at = to_timestamp($2 / 1000.0), rid_secret = repeat('0', 64),
           audience = CASE WHEN audience IS NOT NULL THEN audience || '{"accounts": []}' END WHERE id = $1 AND purged_at IS NULL`,
        [body.saleId, body.atMs],
      );
    }
  }
}
