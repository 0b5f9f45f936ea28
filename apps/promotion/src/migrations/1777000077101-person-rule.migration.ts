import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * How each sale counts people. The default is for the sales that earlier releases have made, or still make. A draft takes the new rule,
 * unless its audience is stored under the old keys.
 */
export class PersonRule1777000077101 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE sale ADD COLUMN person_rule text NOT NULL DEFAULT 'letter-case';
      UPDATE sale SET person_rule = 'mailbox' WHERE state IN ('DRAFT', 'SUBMITTED', 'REJECTED') AND audience IS NULL;
    `);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sale DROP COLUMN person_rule');
  }
}
