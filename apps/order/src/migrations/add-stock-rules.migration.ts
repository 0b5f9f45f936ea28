import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Units that are kept for wishes, and two rules of a sale that the order service enforces too. */
export class AddStockRules1771000058302 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      -- Free units that Redis does not offer until the wishes have had their turn. written_off contains them.
      ALTER TABLE lane_item ADD COLUMN for_wishes int NOT NULL DEFAULT 0;
      CREATE INDEX lane_item_for_wishes ON lane_item (sale_id) WHERE for_wishes > 0;
      ALTER TABLE wish ADD COLUMN got_kept_units boolean NOT NULL DEFAULT false;
      ALTER TABLE sale ADD COLUMN needs_all_codes boolean NOT NULL DEFAULT false,
        ADD COLUMN one_session_per_buyer boolean NOT NULL DEFAULT false;
      CREATE INDEX partner_order_issuing ON partner_order (account_id) WHERE state = 'ISSUING'`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`
      DROP INDEX partner_order_issuing;
      ALTER TABLE sale DROP COLUMN needs_all_codes, DROP COLUMN one_session_per_buyer;
      ALTER TABLE wish DROP COLUMN got_kept_units;
      ALTER TABLE lane_item DROP COLUMN for_wishes`);
  }
}
