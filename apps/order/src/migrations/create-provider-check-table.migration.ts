import type { Migration } from '@floodgate/platform';

/** The last check of each payment provider. While a key is changed, instances have different credentials, so each set has its own row. */
export const createProviderCheckTable: Migration = {
  name: 'CreateProviderCheckTable1772000060402',
  sql: `
      CREATE TABLE provider_check (
        provider text NOT NULL,
        credentials_hash text NOT NULL,
        result text NOT NULL CHECK (result IN ('ok', 'warning', 'failed')),
        problems text[] NOT NULL,
        checked_at timestamptz NOT NULL,
        PRIMARY KEY (provider, credentials_hash)
      )`,
};
