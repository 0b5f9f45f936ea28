import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A withdrawal looks again when the lines of an order change. Earlier releases have left goods without a refund, too. */
export class ReopenWithdrawals1771000058102 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      -- The buyers who keep their orders were told so.
      ALTER TABLE sale ADD COLUMN withdrawal_told boolean NOT NULL DEFAULT false;
      UPDATE sale s SET withdrawal_told = true, withdrawal_done = EXISTS (SELECT FROM sale_purge p WHERE p.sale_id = s.sale_id) WHERE withdrawal_done;
      -- Finds the order that another one has replaced at a pickup.
      CREATE INDEX move_to_replacement ON move (cause_id) WHERE cause = 'missing' AND cause_id IS NOT NULL`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sale DROP COLUMN withdrawal_told; DROP INDEX move_to_replacement');
  }
}
