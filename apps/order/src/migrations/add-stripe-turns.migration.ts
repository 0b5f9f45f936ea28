import type { Migration } from '@floodgate/platform';

/**
 * Stores from when each buyer may open a checkout session at Stripe, how often Stripe was asked to create it, and which
 * instances share the limits of payment providers.
 */
export const addStripeTurns: Migration = {
  name: 'AddStripeTurns1767000020005',
  sql: `
      ALTER TABLE stripe_session
        -- Null: there is no place before the time to pay is over.
        ADD COLUMN turn_at timestamptz,
        -- Requests to create the session. Earlier versions sent one for every row.
        ADD COLUMN asks int NOT NULL DEFAULT 1,
        ADD COLUMN asked_at timestamptz,
        ADD COLUMN failures int NOT NULL DEFAULT 0,
        -- The payment may not be opened any more.
        ADD COLUMN closed boolean NOT NULL DEFAULT false;
      -- The running instances, which share the limits of payment providers. Unlogged: after a crash of the server they
      -- register again.
      CREATE UNLOGGED TABLE provider_caller (instance_id text PRIMARY KEY, seen_at timestamptz NOT NULL);
    `,
};
