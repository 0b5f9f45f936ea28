import type { Migration } from '@floodgate/platform';

/**
 * The accounts that may not buy. The row of a lifted block stays and gets a new version, so that gateways that read the changes learn of
 * it.
 */
export const blockList: Migration = {
  name: 'BlockList1765000008002',
  sql: `
      CREATE TABLE block_list (
        account_id text PRIMARY KEY,
        version    bigint NOT NULL UNIQUE,
        blocked    boolean NOT NULL,
        reason     text,
        until      timestamptz,
        actor      text NOT NULL,
        blocked_at timestamptz NOT NULL
      );
      -- Counts requests that no honest client sends, within a time window.
      CREATE TABLE abuse (
        account_id text NOT NULL,
        sale_id    text NOT NULL,
        attempts   integer NOT NULL,
        since      timestamptz NOT NULL,
        PRIMARY KEY (account_id, sale_id)
      );
      CREATE INDEX abuse_since ON abuse (since);
      CREATE TABLE refusal_report (report_id text PRIMARY KEY, at timestamptz NOT NULL DEFAULT clock_timestamp());
    `,
};
