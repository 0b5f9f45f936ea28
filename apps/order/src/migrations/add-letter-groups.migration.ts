import type { Migration } from '@floodgate/platform';

/** Dead letters with the same cause are replayed or discarded together. */
export const addLetterGroups: Migration = {
  name: 'AddLetterGroups1770000047101',
  sql: `
      -- The error without ids, numbers and names. Null: a previous release has stored the letter.
      ALTER TABLE dead_letter ADD COLUMN cause text;
      CREATE INDEX dead_letter_cause ON dead_letter (queue, cause, updated_at) WHERE state = 'waiting';
      CREATE INDEX dead_letter_replayed ON dead_letter (updated_at) WHERE state = 'replayed';
      -- Without the sale, its records could be archived and deleted although a letter of it waits.
      UPDATE dead_letter SET sale_id = split_part(reservation_ids[1], '.', 1)
        WHERE state = 'waiting' AND sale_id IS NULL AND reservation_ids[1] LIKE '%.%';
      CREATE TABLE letter_run (
        run_id text COLLATE "C" PRIMARY KEY,
        action text NOT NULL CHECK (action IN ('replay', 'discard')),
        queue text NOT NULL,
        cause text NOT NULL,
        account_id text COLLATE "C" NOT NULL,
        reason text,
        state text NOT NULL DEFAULT 'WAITING' CHECK (state IN ('WAITING', 'DONE', 'STOPPED')),
        letters int NOT NULL,
        done int NOT NULL DEFAULT 0,
        failed int NOT NULL DEFAULT 0,
        problem text,
        attempts int NOT NULL DEFAULT 0,
        next_attempt_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        last_error text,
        created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
        updated_at timestamptz NOT NULL DEFAULT clock_timestamp()
      );
      CREATE UNIQUE INDEX letter_run_waiting ON letter_run (queue, cause) WHERE state = 'WAITING';
    `,
};
