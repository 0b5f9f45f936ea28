import type { Migration } from '@floodgate/platform';

/** A refund can fail weeks after it was made: the buyer's bank sends the money back, and staff settle it. */
export const reopenFailedRefunds: Migration = {
  name: 'ReopenFailedRefunds1767000020004',
  sql: `
      ALTER TABLE refund
        -- How often the refund failed after it was done, and when it last did, by the provider's clock.
        ADD COLUMN failures int NOT NULL DEFAULT 0,
        ADD COLUMN failed_at timestamptz,
        -- Who gave the money back outside of the provider.
        ADD COLUMN settled_by text;
    `,
};
