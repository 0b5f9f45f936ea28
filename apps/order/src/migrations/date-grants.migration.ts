import type { Migration } from '@floodgate/platform';

/** The health verdict shows how long winners have waited for their orders, and `sent_at_ms` restarts with every attempt. */
export const dateGrants: Migration = {
  name: 'DateGrants1799060006000',
  sql: [
    'ALTER TABLE queue_grant ADD COLUMN granted_at timestamptz NOT NULL DEFAULT statement_timestamp()',
    `COMMENT ON COLUMN queue_grant.granted_at IS 'When the units were granted.'`,
  ],
};
