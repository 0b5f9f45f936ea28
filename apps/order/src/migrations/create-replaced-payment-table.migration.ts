import type { Migration } from '@floodgate/platform';

/** Payments that another payment of their order has replaced. A row stays until the provider has closed the payment. */
export const createReplacedPaymentTable: Migration = {
  name: 'CreateReplacedPaymentTable1767000020003',
  sql: `
      CREATE TABLE replaced_payment (
        payment_id text COLLATE "C" PRIMARY KEY REFERENCES payment,
        attempts int NOT NULL DEFAULT 0,
        next_attempt_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        last_error text,
        created_at timestamptz NOT NULL DEFAULT clock_timestamp()
      );
      CREATE INDEX replaced_payment_due ON replaced_payment (next_attempt_at);
    `,
};
