import type { Migration } from '@floodgate/platform';

/** The payments that shops take themselves, as their servers report them. */
export const addOutsideMoney: Migration = {
  name: 'AddOutsideMoney1770000047001',
  sql: `
      CREATE TABLE outside_money (
        payment_id text COLLATE "C" PRIMARY KEY,
        order_id text COLLATE "C" NOT NULL,
        -- The price of the order.
        amount bigint NOT NULL CHECK (amount > 0),
        currency text NOT NULL,
        -- What the buyer really paid, if it was not the price: { amount, currency }.
        paid jsonb,
        -- The shop's own number of the payment.
        reference text NOT NULL,
        reported_by text NOT NULL,
        taken_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        returned bigint NOT NULL DEFAULT 0 CHECK (returned BETWEEN 0 AND amount),
        returned_at timestamptz,
        -- The refunds of which the shop has reported that they are made.
        refunds text[] NOT NULL DEFAULT '{}'
      );
      CREATE INDEX outside_money_of_order ON outside_money (order_id);
      CREATE INDEX outside_money_taken ON outside_money (taken_at);
      CREATE INDEX outside_money_returned ON outside_money (returned_at) WHERE returned_at IS NOT NULL;
    `,
};
