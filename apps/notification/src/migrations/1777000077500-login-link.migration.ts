import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A login mail has a link, is for buyers or for staff, and counts for a person. The table has only the rows of one day. */
export class LoginLink1777000077500 implements MigrationInterface {
  name = 'LoginLink1777000077500';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
ALTER TABLE login_code
  ADD COLUMN person    text COLLATE "C",
  ADD COLUMN link_hash bytea,
  ADD COLUMN is_staff  boolean NOT NULL DEFAULT false;
CREATE INDEX login_code_person ON login_code (person) WHERE person IS NOT NULL`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE login_code DROP COLUMN person, DROP COLUMN link_hash, DROP COLUMN is_staff');
  }
}
