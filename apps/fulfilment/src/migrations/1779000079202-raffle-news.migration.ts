import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The mode of each sale, and whether its merchant was told of the draw. Running sales get their mode when the service starts. */
export class RaffleNews1779000079202 implements MigrationInterface {
  name = 'RaffleNews1779000079202';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
ALTER TABLE sale_news ADD COLUMN mode text NOT NULL DEFAULT 'race', ADD COLUMN told_draw boolean NOT NULL DEFAULT false`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sale_news DROP COLUMN mode, DROP COLUMN told_draw');
  }
}
