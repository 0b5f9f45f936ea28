import type { Migration } from '@floodgate/platform';

/** Shops report partial refunds, in any order and currency. A report may precede its payment, so it can't refer to one. */
export const addReportedRefunds: Migration = {
  name: 'AddReportedRefunds1799172709993',
  sql: `
      CREATE TABLE reported_refund (
        payment_id text COLLATE "C" NOT NULL,
        key text COLLATE "C" NOT NULL,
        sale_id text COLLATE "C" NOT NULL,
        report jsonb NOT NULL,
        is_booked boolean NOT NULL DEFAULT false,
        created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        PRIMARY KEY (payment_id, key)
      );
      CREATE INDEX reported_refund_of_sale ON reported_refund (sale_id);
      ALTER TABLE refund ADD COLUMN paid jsonb;
      COMMENT ON COLUMN refund.paid IS 'What the shop paid back, if that was in another currency.'`,
};
