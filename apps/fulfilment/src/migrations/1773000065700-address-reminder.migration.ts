import type { Migration } from '@floodgate/platform';

/** The last order of each sale that was checked for a missing address, in the sequence of the payments. */
export const addressReminder: Migration = {
  name: 'AddressReminder1773000065700',
  sql: `
ALTER TABLE sale_recipient ADD COLUMN checked_paid_at timestamptz NOT NULL DEFAULT '-infinity',
  ADD COLUMN checked_rid text COLLATE "C" NOT NULL DEFAULT ''`,
};
