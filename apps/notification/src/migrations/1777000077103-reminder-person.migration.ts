import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A person gets one reminder of a sale. Those of earlier releases have no key, and stay one for each account. */
export class ReminderPerson1777000077103 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
ALTER TABLE reminder ADD COLUMN person text COLLATE "C";
CREATE UNIQUE INDEX reminder_of_person ON reminder (sale_id, person) WHERE person IS NOT NULL`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE reminder DROP COLUMN person');
  }
}
