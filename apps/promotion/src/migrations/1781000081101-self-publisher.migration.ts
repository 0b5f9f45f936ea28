import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The merchants who may publish without a second person. */
export class SelfPublisher1781000081101 implements MigrationInterface {
  name = 'SelfPublisher1781000081101';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE self_publisher (
        merchant_id text COLLATE "C" PRIMARY KEY,
        actor text NOT NULL,
        allowed_at timestamptz NOT NULL DEFAULT now()
      )`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE self_publisher');
  }
}
