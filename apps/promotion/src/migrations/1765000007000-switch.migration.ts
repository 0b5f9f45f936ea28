import type { Migration } from '@floodgate/platform';

/**
 * Stores the switches that an operator has set. All other switches have their defaults. Rows are never deleted, so the highest version
 * never decreases.
 */
export const switches: Migration = {
  name: 'Switch1765000007000',
  sql: `
CREATE TABLE switch (
  name       text PRIMARY KEY,
  value      jsonb NOT NULL,
  -- Shared by all switches: each change gets the next version.
  version    integer NOT NULL UNIQUE CHECK (version > 0),
  changed_by text NOT NULL,
  changed_at timestamptz NOT NULL DEFAULT clock_timestamp()
)`,
};
