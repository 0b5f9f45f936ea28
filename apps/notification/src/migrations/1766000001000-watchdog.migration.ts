import type { Migration } from '@floodgate/platform';

/** The time of the last watchdog alert, in one row that the first alert creates. */
export const watchdog: Migration = {
  name: 'Watchdog1766000001000',
  sql: `CREATE TABLE watchdog (
      id      boolean PRIMARY KEY DEFAULT true CHECK (id),
      seen_at timestamptz NOT NULL DEFAULT clock_timestamp(),
      -- When the team got the message that watchdog alerts are missing; null while they arrive.
      told_at timestamptz
    )`,
};
