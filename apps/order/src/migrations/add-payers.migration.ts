import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A provider's page gets the buyer's language and mail address. Existing payments get neither, because their providers know them without. */
export class AddPayers1780000080101 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE payment ADD COLUMN language text, ADD COLUMN mail text');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE payment DROP COLUMN language, DROP COLUMN mail');
  }
}
