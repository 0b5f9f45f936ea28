import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The last order of each sale that was checked for a missing address, in the sequence of the payments. */
export class AddressReminder1773000065700 implements MigrationInterface {
  name = 'AddressReminder1773000065700';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
ALTER TABLE sale_recipient ADD COLUMN checked_paid_at timestamptz NOT NULL DEFAULT '-infinity',
  ADD COLUMN checked_rid text COLLATE "C" NOT NULL DEFAULT ''`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sale_recipient DROP COLUMN checked_paid_at, DROP COLUMN checked_rid');
  }
}
