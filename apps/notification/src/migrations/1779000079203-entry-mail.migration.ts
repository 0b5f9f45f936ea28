import type { Migration } from '@floodgate/platform';

/** The confirmation of an entry is the first mail of a raffle. The old rows fit the wider check, so they are not read. */
export const entryMail: Migration = {
  name: 'EntryMail1779000079203',
  sql: `
ALTER TABLE raffle_mail DROP CONSTRAINT raffle_mail_kind_check,
  ADD CONSTRAINT raffle_mail_kind_check CHECK (kind IN ('raffle-entered', 'not-drawn', 'raffle-over', 'raffle-cancelled')) NOT VALID,
  -- When the entry was made or changed. A later change gets a new confirmation.
  ADD COLUMN entered_at timestamptz`,
};
