import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The terms of a sale that have no column of their own. With a constant default, Postgres does not rewrite the table. */
export class MoreTerms1773000063001 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`ALTER TABLE sale ADD COLUMN more_terms jsonb NOT NULL DEFAULT '{}'`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sale DROP COLUMN more_terms');
  }
}
