import type { Migration } from '@floodgate/platform';

/**
 * A chargeback stays a row of `refund`, so earlier releases still add up the right amounts. `dispute.lost_amount` is null in their rows,
 * which makes the poll read each of those disputes once more.
 */
export const bookChargebacks: Migration = {
  name: 'BookChargebacks1799060001000',
  sql: [
    `CREATE TABLE dispute_poll (provider text PRIMARY KEY, polled_at timestamptz NOT NULL)`,
    'ALTER TABLE dispute ADD COLUMN lost_amount bigint',
    `ALTER TABLE refund ADD COLUMN is_chargeback boolean NOT NULL DEFAULT false,
       ADD COLUMN replaces bigint NOT NULL DEFAULT 0, ADD COLUMN reinstated bigint NOT NULL DEFAULT 0`,
  ],
};
