import type { Migration } from '@floodgate/platform';

/** When an order link saved the recipient. Null if a login or an API key did. */
export const linkSaved: Migration = {
  name: 'LinkSaved1799060003000',
  sql: 'ALTER TABLE recipient ADD COLUMN link_saved_at timestamptz',
};
