import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The logins that are over before their tokens expire. */
export class EndedLogin1777000077401 implements MigrationInterface {
  name = 'EndedLogin1777000077401';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE ended_login (
        person_hash text NOT NULL,
        scope       text NOT NULL,
        ended_at    timestamptz NOT NULL,
        version     bigint NOT NULL UNIQUE,
        PRIMARY KEY (person_hash, scope)
      )
    `);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE ended_login');
  }
}
