import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The keys for machines. Revoked keys stay, because the audit log shows their names. */
export class ApiKey1772000059201 implements MigrationInterface {
  name = 'ApiKey1772000059201';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      CREATE TABLE api_key (
        id text PRIMARY KEY,
        number bigint GENERATED ALWAYS AS IDENTITY,
        merchant_id text NOT NULL,
        name text NOT NULL,
        rights text[] NOT NULL,
        hash text NOT NULL UNIQUE,
        ending text NOT NULL,
        created_by text NOT NULL,
        created_at timestamptz NOT NULL DEFAULT now(),
        expires_at timestamptz,
        last_used_at timestamptz,
        revoked_at timestamptz
      );
      CREATE INDEX api_key_of_merchant ON api_key (merchant_id, number)`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('DROP TABLE api_key');
  }
}
