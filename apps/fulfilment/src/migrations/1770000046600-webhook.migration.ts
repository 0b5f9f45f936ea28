import type { Migration } from '@floodgate/platform';

/** The servers that get the events of their merchants, and the events that they have refused. */
export const webhook: Migration = {
  name: 'Webhook1770000046600',
  sql: `
CREATE TABLE webhook (
  merchant_no   integer NOT NULL REFERENCES merchant,
  name          text NOT NULL,
  url           text NOT NULL,
  -- Null: all.
  types         text[],
  -- The secrets, encrypted.
  key_id        text NOT NULL,
  sealed        bytea NOT NULL,
  saved_by      text NOT NULL,
  saved_at      timestamptz NOT NULL DEFAULT clock_timestamp(),
  -- All events up to this number were accepted, or have a row in webhook_failure.
  position      bigint NOT NULL,
  -- When somebody asked for earlier events again.
  again_at      timestamptz NOT NULL DEFAULT '-infinity',
  -- How often in sequence the server has accepted nothing.
  failures      integer NOT NULL DEFAULT 0,
  due_at        timestamptz NOT NULL DEFAULT 'infinity',
  -- Until then, one instance sends to this server. If it has died, another one continues.
  leased_until  timestamptz,
  accepted      bigint NOT NULL DEFAULT 0,
  accepted_at   timestamptz,
  PRIMARY KEY (merchant_no, name)
);
CREATE INDEX webhook_due ON webhook (coalesce(leased_until, due_at));
CREATE TABLE webhook_failure (
  merchant_no      integer NOT NULL,
  name             text NOT NULL,
  number           bigint NOT NULL,
  state            text NOT NULL CHECK (state IN ('WAITING', 'ACCEPTED', 'SKIPPED')),
  attempts         integer NOT NULL DEFAULT 1,
  next_attempt_at  timestamptz NOT NULL,
  status           integer,
  answer           text NOT NULL,
  first_failed_at  timestamptz NOT NULL DEFAULT clock_timestamp(),
  failed_at        timestamptz NOT NULL DEFAULT clock_timestamp(),
  PRIMARY KEY (merchant_no, name, number),
  FOREIGN KEY (merchant_no, name) REFERENCES webhook ON DELETE CASCADE
);
CREATE INDEX webhook_failure_waiting ON webhook_failure (merchant_no, name, number) WHERE state = 'WAITING';
CREATE INDEX webhook_failure_by_time ON webhook_failure (failed_at)`,
};
