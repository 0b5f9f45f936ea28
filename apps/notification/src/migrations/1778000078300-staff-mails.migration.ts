import type { Migration } from '@floodgate/platform';

/** What limits the mails that staff send, and the index by which support finds a buyer's mails about sales. */
export const staffMails: Migration = {
  name: 'StaffMails1778000078300',
  sql: `
CREATE TABLE test_mail (
  -- A merchant, or an operator's account.
  sender       text NOT NULL,
  address_hash text NOT NULL,
  created_at   timestamptz NOT NULL DEFAULT clock_timestamp()
);
CREATE INDEX test_mail_sender ON test_mail (sender);
-- How often staff had the mail sent again.
ALTER TABLE buyer_message ADD COLUMN resends integer NOT NULL DEFAULT 0;
CREATE INDEX buyer_message_line_news ON buyer_message (account_id) WHERE kind IN ('moved', 'called-off')`,
};
