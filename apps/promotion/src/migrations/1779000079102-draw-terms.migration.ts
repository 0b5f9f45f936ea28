import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The terms of a raffle's draw. They are null until the approval, and stay so in raffles that an earlier release has approved. */
export class DrawTerms1779000079102 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sale ADD COLUMN draw_terms jsonb');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE sale DROP COLUMN draw_terms');
  }
}
