import type { Migration } from '@floodgate/platform';

/** How often the provider has refused a refund. `attempts` also counts outages, and refunds that are under way. */
export const countRefundRefusals: Migration = {
  name: 'CountRefundRefusals1772000060201',
  sql: 'ALTER TABLE refund ADD COLUMN refusals integer NOT NULL DEFAULT 0',
};
