import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Every version of the merchants' texts about terms and withdrawal, under its SHA-256. */
export class TermsText1778000078401 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query('CREATE TABLE terms_text (id text PRIMARY KEY, text text NOT NULL)');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE terms_text');
  }
}
