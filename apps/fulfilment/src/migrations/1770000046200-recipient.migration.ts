import type { Migration } from '@floodgate/platform';

/** Who gets an order, and where. */
export const recipient: Migration = {
  name: 'Recipient1770000046200',
  sql: `
CREATE TABLE recipient (
  rid            text COLLATE "C" PRIMARY KEY,
  -- Encrypted JSON. Null after the release of an unpaid order: the row then refuses a late request.
  key_id         text,
  sealed         bytea,
  -- Keyed hashes of mail address, phone number and the words of the name.
  hashes         bigint[] NOT NULL DEFAULT '{}',
  -- After the release, a late payment can buy the units again for the same recipient.
  is_replaceable boolean NOT NULL DEFAULT false,
  released_at    timestamptz,
  delivered_at   timestamptz
);
CREATE INDEX recipient_hashes ON recipient USING gin (hashes);
CREATE INDEX recipient_released ON recipient (released_at) WHERE released_at IS NOT NULL;
CREATE INDEX recipient_delivered ON recipient (delivered_at) WHERE delivered_at IS NOT NULL;
-- What each sale asks its buyers for.
CREATE TABLE sale_recipient (
  sale_id  text COLLATE "C" PRIMARY KEY,
  version  integer NOT NULL,
  asked    text NOT NULL
)`,
};
