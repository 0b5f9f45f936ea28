import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Which wishes can be verified. Instances of earlier releases may commit a wish after one with a higher number has got units. */
export class AddWishSequence1775000068401 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      -- The wish was committed before the next one with this mark got its number.
      ALTER TABLE wish ADD COLUMN in_sequence boolean NOT NULL DEFAULT false`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE wish DROP COLUMN in_sequence');
  }
}
