import type { Migration } from '@floodgate/platform';

/** Stores the language that a buyer has chosen for messages, and the mail address in the buyer's tokens. */
export const buyerContact: Migration = {
  name: 'BuyerContact1768000000000',
  sql: `
CREATE TABLE buyer_contact (
  account_id text COLLATE "C" PRIMARY KEY,
  language   text,
  mail       text,
  mail_at    timestamptz
);
CREATE INDEX buyer_contact_mail_at ON buyer_contact (mail_at) WHERE mail IS NOT NULL;
ALTER TABLE buyer_message ADD COLUMN language text NOT NULL DEFAULT 'en'`,
};
