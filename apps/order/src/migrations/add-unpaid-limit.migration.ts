import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A sale's limit of unpaid reservations, and the abandoned orders that staff have taken out of the count. */
export class AddUnpaidLimit1775000066601 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      ALTER TABLE sale ADD COLUMN unpaid_max int;
      CREATE TABLE forgiven_order (
        sale_id text COLLATE "C" NOT NULL,
        rid text COLLATE "C" NOT NULL,
        PRIMARY KEY (sale_id, rid)
      )`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE forgiven_order; ALTER TABLE sale DROP COLUMN unpaid_max');
  }
}
