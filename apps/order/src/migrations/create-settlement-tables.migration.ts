import type { Migration } from '@floodgate/platform';

/** Comparisons of the providers' records with ours, and how often we asked a provider about a payment. */
export const createSettlementTables: Migration = {
  name: 'CreateSettlementTables1765000002001',
  sql: `
      ALTER TABLE payment ADD COLUMN asks int NOT NULL DEFAULT 0;
      -- For payments that ended without money as far as we know: the provider is asked a few more times, in case it did
      -- capture the money.
      CREATE INDEX payment_ended_unpaid ON payment (next_ask_at) WHERE state IN ('DECLINED', 'EXPIRED', 'CLOSED');
      CREATE INDEX payment_moved ON payment (provider, updated_at, payment_id) WHERE state IN ('CAPTURED', 'REFUNDED');
      CREATE TABLE settlement (
        id text COLLATE "C" PRIMARY KEY,
        provider text NOT NULL,
        -- A day in UTC; null for all days.
        day date,
        trigger text NOT NULL CHECK (trigger IN ('asked', 'daily')),
        state text NOT NULL CHECK (state IN ('running', 'equal', 'different', 'unknown')),
        problem text,
        there int NOT NULL DEFAULT 0,
        here int NOT NULL DEFAULT 0,
        started_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        -- The running instance updates this time. An old value means that the instance has died.
        touched_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        finished_at timestamptz
      );
      CREATE UNIQUE INDEX settlement_daily ON settlement (provider, day) WHERE trigger = 'daily';
      -- The provider's records during a comparison. Unlogged: after a crash of the server each payment is asked for
      -- again.
      CREATE UNLOGGED TABLE settlement_entry (
        settlement_id text COLLATE "C" NOT NULL,
        payment_id text COLLATE "C" NOT NULL,
        order_id text COLLATE "C" NOT NULL,
        currency text NOT NULL,
        captured bigint NOT NULL,
        refunded bigint NOT NULL,
        PRIMARY KEY (settlement_id, payment_id)
      );
      CREATE TABLE settlement_difference (
        settlement_id text COLLATE "C" NOT NULL REFERENCES settlement ON DELETE CASCADE,
        order_id text COLLATE "C" NOT NULL,
        -- Empty for an order without a payment.
        payment_id text COLLATE "C" NOT NULL,
        kind text COLLATE "C" NOT NULL,
        here text NOT NULL,
        there text NOT NULL,
        PRIMARY KEY (settlement_id, order_id, payment_id, kind)
      );
    `,
};
