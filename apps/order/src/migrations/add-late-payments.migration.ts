import type { Migration } from '@floodgate/platform';

/** Late payments whose units may be reserved again, and notices that were repeated with a different body. */
export const addLatePayments: Migration = {
  name: 'AddLatePayments1765000001001',
  sql: `
      -- The order for which the provider opened the payment, if its money now pays for another order; else null.
      ALTER TABLE payment ADD COLUMN opened_for text COLLATE "C";
      ALTER TABLE payment_event ADD COLUMN altered int NOT NULL DEFAULT 0, ADD COLUMN altered_body jsonb, ADD COLUMN altered_at timestamptz;
      -- One row per late payment of a sale that lets buyers reacquire. A job processes it until the result is final.
      CREATE TABLE reacquisition (
        payment_id text COLLATE "C" PRIMARY KEY REFERENCES payment,
        sale_id text COLLATE "C" NOT NULL,
        rid text COLLATE "C" NOT NULL,
        new_rid text COLLATE "C" NOT NULL,
        state text NOT NULL CHECK (state IN ('WAITING', 'REACQUIRED', 'REFUNDED')),
        reason text,
        attempts int NOT NULL DEFAULT 0,
        next_attempt_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        last_error text,
        created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        updated_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        FOREIGN KEY (sale_id, rid) REFERENCES orders,
        CONSTRAINT reason_when_refunded CHECK ((state = 'REFUNDED') = (reason IS NOT NULL))
      );
      CREATE INDEX reacquisition_waiting ON reacquisition (next_attempt_at) WHERE state = 'WAITING';
      CREATE INDEX reacquisition_of_order ON reacquisition (sale_id, rid);
      -- One late payment at most can buy an order; others for the same old order are refunded.
      CREATE UNIQUE INDEX reacquisition_once ON reacquisition (sale_id, new_rid) WHERE state = 'REACQUIRED';
    `,
};
