import type { Migration } from '@floodgate/platform';

/** Why a mail has not left, the outages of the mail servers, and the count for the ceiling of bulk mails. */
export const mailDelivery: Migration = {
  name: 'MailDelivery1778000078100',
  sql: `
CREATE TABLE mail_outage (
  stream     text PRIMARY KEY CHECK (stream IN ('transactional', 'bulk')),
  since      timestamptz NOT NULL,
  failed_at  timestamptz NOT NULL,
  -- From then on, one mail may try whether the outage is over.
  probe_at   timestamptz NOT NULL,
  last_error text NOT NULL
);
CREATE TABLE bulk_mail_count (
  minute timestamptz PRIMARY KEY,
  mails  integer NOT NULL
);
-- Mails about orders are claimed without reading the mails to a waiting line.
CREATE INDEX buyer_message_due ON buyer_message
  ((CASE WHEN kind IN ('moved', 'called-off') THEN 'bulk' ELSE 'transactional' END), claimed_until) WHERE state = 'pending';
DROP INDEX buyer_message_pending;
-- problem, last_error: why the last attempt failed, as a word and as the server's codes. resent_at: when staff had the mail sent again.
ALTER TABLE buyer_message ADD COLUMN problem text, ADD COLUMN last_error text, ADD COLUMN resent_at timestamptz;
ALTER TABLE reminder ADD COLUMN problem text, ADD COLUMN last_error text;
ALTER TABLE raffle_mail ADD COLUMN problem text, ADD COLUMN last_error text`,
};
