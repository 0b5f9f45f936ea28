import type { Migration } from '@floodgate/platform';

/** Gateways load a sale's members once and then only follow its guests, so that is where they learn of a removal. */
export const removedGuests: Migration = {
  name: 'RemovedGuests1799185391755',
  sql: 'ALTER TABLE audience_guest ADD COLUMN is_removed boolean NOT NULL DEFAULT false',
};
