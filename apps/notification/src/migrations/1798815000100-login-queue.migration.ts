import type { Migration } from '@floodgate/platform';

/** Login emails wait in `login_code`, which holds only one day of rows, and all instances share one sending rate per mail server. */
export const loginQueue: Migration = {
  name: 'LoginQueue1798815000100',
  sql: `
ALTER TABLE login_code
  -- Earlier releases send their emails from memory, so their rows count as sent.
  ADD COLUMN state         text NOT NULL DEFAULT 'sent' CHECK (state IN ('waiting', 'sent', 'failed')),
  -- What is needed to write the email. It contains nothing that logs anybody in.
  ADD COLUMN draft         jsonb,
  ADD COLUMN requested_at  timestamptz NOT NULL DEFAULT statement_timestamp(),
  -- The sort key of the queue, not a due time.
  ADD COLUMN sort_at       timestamptz NOT NULL DEFAULT statement_timestamp(),
  ADD COLUMN attempts      integer NOT NULL DEFAULT 0,
  ADD COLUMN claimed_until timestamptz NOT NULL DEFAULT statement_timestamp(),
  ADD COLUMN problem       text,
  ADD COLUMN last_error    text;
CREATE UNIQUE INDEX login_code_key ON login_code ((id::text));
CREATE INDEX login_code_client ON login_code (client, sort_at);
CREATE INDEX login_code_waiting ON login_code (sort_at) WHERE state = 'waiting';

CREATE TABLE mail_rate (
  server     text PRIMARY KEY,
  per_second float8 NOT NULL,
  -- The latest time slot that an email has reserved.
  slot_at    timestamptz NOT NULL DEFAULT statement_timestamp(),
  slowed_at  timestamptz NOT NULL DEFAULT statement_timestamp()
)`,
};
