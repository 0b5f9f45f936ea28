import type { Migration } from '@floodgate/platform';

/**
 * The newest mail to each entrant of a raffle who has not won. A row stays after its mail, so that a repeated event
 * makes no second one.
 */
export const raffleMail: Migration = {
  name: 'RaffleMail1775000068300',
  sql: `
CREATE TABLE raffle_mail (
  sale_id       text NOT NULL,
  account_id    text COLLATE "C" NOT NULL,
  kind          text NOT NULL CHECK (kind IN ('not-drawn', 'raffle-over', 'raffle-cancelled')),
  -- Of the whole raffle.
  entries       integer NOT NULL,
  -- skipped: the mail was no longer true at its turn. failed: the mail server did not take it.
  state         text NOT NULL DEFAULT 'waiting' CHECK (state IN ('waiting', 'sent', 'skipped', 'failed')),
  attempts      integer NOT NULL DEFAULT 0,
  -- Until then the row waits for its turn, or belongs to the instance that claimed it.
  claimed_until timestamptz NOT NULL,
  PRIMARY KEY (sale_id, account_id)
);
CREATE INDEX raffle_mail_account ON raffle_mail (account_id);
CREATE INDEX raffle_mail_waiting ON raffle_mail (claimed_until) WHERE state = 'waiting';
-- Null unless the sale is a raffle.
ALTER TABLE digest_sale ADD COLUMN entries_close_at timestamptz`,
};
