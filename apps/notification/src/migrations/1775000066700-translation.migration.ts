import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A buyer's language other than English and Chinese. It is not in `language`, because the previous release could not write that mail. */
export class Translation1775000066700 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE buyer_contact ADD COLUMN translation text');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE buyer_contact DROP COLUMN translation');
  }
}
