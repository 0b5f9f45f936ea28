import type { Migration } from '@floodgate/platform';

/** The Stripe checkout sessions of our payments. */
export const createStripeSessionTable: Migration = {
  name: 'CreateStripeSessionTable1765000002002',
  sql: `
      CREATE TABLE stripe_session (
        payment_id text COLLATE "C" PRIMARY KEY,
        order_id text COLLATE "C" NOT NULL,
        -- Null until Stripe has answered.
        session_id text,
        begun_at timestamptz NOT NULL DEFAULT clock_timestamp()
      );
      CREATE INDEX stripe_session_of_order ON stripe_session (order_id);
    `,
};
