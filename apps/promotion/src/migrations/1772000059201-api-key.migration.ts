import type { Migration } from '@floodgate/platform';

/** The keys for machines. Revoked keys stay, because the audit log shows their names. */
export const apiKey: Migration = {
  name: 'ApiKey1772000059201',
  sql: `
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
      CREATE INDEX api_key_of_merchant ON api_key (merchant_id, number)`,
};
