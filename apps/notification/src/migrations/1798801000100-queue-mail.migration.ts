import type { Migration } from '@floodgate/platform';

/** The latest email to each queue entry without an order. The row outlives its email, so a redelivered message sends nothing. */
export const queueMail: Migration = {
  name: 'QueueMail1798801000100',
  sql: `
CREATE TABLE queue_mail (
  sale_id       text NOT NULL,
  account_id    text COLLATE "C" NOT NULL,
  kind          text NOT NULL,
  -- Tells one price change from the next.
  sale_version  integer NOT NULL,
  -- skipped: the email was no longer true when it was due. failed: the mail server did not accept it.
  state         text NOT NULL DEFAULT 'waiting' CHECK (state IN ('waiting', 'sent', 'skipped', 'failed')),
  attempts      integer NOT NULL DEFAULT 0,
  -- Until then the email is not due, or belongs to the instance that claimed it.
  claimed_until timestamptz NOT NULL,
  problem       text,
  last_error    text,
  PRIMARY KEY (sale_id, account_id)
);
CREATE INDEX queue_mail_account ON queue_mail (account_id);
CREATE INDEX queue_mail_waiting ON queue_mail (kind, claimed_until) WHERE state = 'waiting'`,
};
