import type { Migration } from '@floodgate/platform';

/** The buyers who want a mail before a sale opens. A row has no time at which it is due: that follows from the sale. */
export const reminder: Migration = {
  name: 'Reminder1775000066500',
  sql: `
CREATE TABLE reminder (
  sale_id       text NOT NULL,
  account_id    text COLLATE "C" NOT NULL,
  -- The secret in the link that stops the mails.
  token         text COLLATE "C" NOT NULL UNIQUE,
  -- called-off: the buyer knows that the sale will not open. failed: the mail server refuses the address.
  state         text NOT NULL DEFAULT 'waiting' CHECK (state IN ('waiting', 'sent', 'called-off', 'failed')),
  -- The row stays, so that a buyer who asks again gets no second mail.
  is_stopped    boolean NOT NULL DEFAULT false,
  -- The opening time in the last mail. Null before the first.
  told_opens_at timestamptz,
  attempts      integer NOT NULL DEFAULT 0,
  -- Until then the row belongs to the instance that claimed it, or waits after a failure.
  claimed_until timestamptz NOT NULL DEFAULT clock_timestamp(),
  PRIMARY KEY (sale_id, account_id)
);
CREATE INDEX reminder_account ON reminder (account_id);
CREATE INDEX reminder_waiting ON reminder (sale_id, claimed_until) WHERE state = 'waiting' AND NOT is_stopped;
CREATE INDEX reminder_told ON reminder (sale_id, told_opens_at)
  WHERE told_opens_at IS NOT NULL AND state IN ('waiting', 'sent') AND NOT is_stopped`,
};
