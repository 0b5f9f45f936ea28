import type { Migration } from '@floodgate/platform';

/** Tells the reviewer that an address is no longer the one that put its order on hold. */
export const editedOnHold: Migration = {
  name: 'EditedOnHold1799060009100',
  sql: 'ALTER TABLE recipient ADD COLUMN edited_on_hold boolean NOT NULL DEFAULT false',
};
